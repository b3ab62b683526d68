package io.distric.replica;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the state machine from the newest valid snapshot. Throws if log entries after it are
 * missing.
 */
final class SnapshotRecovery {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotRecovery.class);

  private final String group;
  private final SnapshotFiles files;
  private final LogMachine machine;
  private final SnapshotPolicy policy;

  SnapshotRecovery(String group, SnapshotFiles files, LogMachine machine, SnapshotPolicy policy) {
    this.group = group;
    this.files = files;
    this.machine = machine;
    this.policy = policy;
  }

  /**
   * Restores the newest valid snapshot.
   *
   * @return position of the snapshot in the log; {@link TermIndex#INITIAL_VALUE} if the log is
   *     complete without one
   */
  TermIndex recover(RaftStorage storage) throws IOException {
    List<SingleFileSnapshotInfo> damaged = new ArrayList<>();
    long logFrom = LogSegment.firstIndex(storage.getStorageDir().getCurrentDir().toPath());
    TermIndex restored = restoreNewest(logFrom, damaged);
    for (SingleFileSnapshotInfo snapshot : damaged) {
      files.setAside(snapshot);
    }
    return restored;
  }

  private TermIndex restoreNewest(long logFrom, List<SingleFileSnapshotInfo> damaged)
      throws IOException {
    for (SingleFileSnapshotInfo candidate : files.newestFirst()) {
      Path file = candidate.getFile().getPath();
      if (SealedFile.whole(file)) {
        requireLog(candidate.getIndex() + 1, logFrom, damaged.isEmpty(), "snapshot '" + file + "'");
        try (InputStream in = SealedFile.read(file)) {
          machine.restore(
              candidate.getIndex(), HeapRoom.OF_PROCESS.watch(group, in, Files.size(file)));
        }
        policy.restored(Files.size(file));
        LOG.info("The state of replicated log '{}' was restored from {}", group, file);
        return candidate.getTermIndex();
      }
      LOG.error(
          "Snapshot {} of replicated log '{}' is damaged. The node tries to restore its state from"
              + " an older snapshot and the log. Check the disk",
          file,
          group);
      damaged.add(candidate);
    }
    requireLog(0, logFrom, damaged.isEmpty(), "a start without a snapshot");
    return TermIndex.INITIAL_VALUE;
  }

  /**
   * Checks that no log entries are missing after a snapshot. After the newest one, the log can be
   * empty.
   */
  private void requireLog(long wanted, long logFrom, boolean newest, String start)
      throws IOException {
    boolean reaches = logFrom < 0 ? newest : logFrom <= wanted;
    if (!reaches) {
      throw new IOException(
          ("replicated log '%s' cannot be opened, because entries are missing: %s, but %s needs the"
               + " entries from index %d on. A single node needs a backup of its data folder. A"
               + " member of a cluster needs a new, empty data folder: it then copies the data from"
               + " the others")
              .formatted(
                  group,
                  logFrom < 0 ? "the log is empty" : "the log begins at index " + logFrom,
                  start,
                  wanted));
    }
  }
}
