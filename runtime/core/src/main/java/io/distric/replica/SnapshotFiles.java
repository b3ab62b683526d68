package io.distric.replica;

import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot files of a group, named as Ratis names them: {@code snapshot.TERM_INDEX}. All listed
 * files are complete and on disk. Thread-safe.
 */
final class SnapshotFiles implements StateMachineStorage {

  private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
  private static final String PART = ".part";
  private static final String MD5 = ".md5";

  private @Nullable Path dir;
  private List<SingleFileSnapshotInfo> newestFirst = List.of();

  @Override
  public void init(RaftStorage storage) throws IOException {
    open(storage.getStorageDir().getStateMachineDir().toPath());
  }

  /** Lists the snapshots in a folder, and deletes those that a crash left incomplete. */
  synchronized void open(Path snapshots) throws IOException {
    dir = snapshots;
    Files.createDirectories(snapshots);
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(snapshots, "*" + PART)) {
      for (Path part : parts) {
        Files.delete(part);
      }
    }
    reload();
  }

  /** Lists the files again. Can run while another thread writes a snapshot. */
  synchronized void reload() throws IOException {
    List<SingleFileSnapshotInfo> found = new ArrayList<>();
    for (Map.Entry<Path, Matcher> file : GroupFolders.find(folder(), NAME).entrySet()) {
      found.add(info(file.getKey(), position(file.getValue())));
    }
    found.sort(Comparator.comparingLong(SingleFileSnapshotInfo::getIndex).reversed());
    newestFirst = List.copyOf(found);
  }

  /** Term and index of the newest snapshot in a folder; null if there is none. */
  static @Nullable TermIndex newest(Path snapshots) throws IOException {
    TermIndex newest = null;
    if (Files.isDirectory(snapshots)) {
      for (Matcher name : GroupFolders.find(snapshots, NAME).values()) {
        TermIndex found = position(name);
        newest = newest == null || found.getIndex() > newest.getIndex() ? found : newest;
      }
    }
    return newest;
  }

  /** Whether a file is a snapshot from before an index, or a part or a damaged copy of one. */
  static boolean isBefore(Path file, long index) {
    Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
    return name.lookingAt() && position(name).getIndex() < index;
  }

  private static TermIndex position(Matcher name) {
    return TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
  }

  synchronized List<SingleFileSnapshotInfo> newestFirst() {
    return newestFirst;
  }

  /**
   * Index up to which log entries can be deleted; -1: none. The oldest snapshot and all later
   * entries are kept.
   */
  synchronized long purgeableIndex() {
    int size = newestFirst.size();
    return size < RatisSettings.SNAPSHOTS_RETAINED
        ? -1
        : newestFirst.get(RatisSettings.SNAPSHOTS_RETAINED - 1).getIndex();
  }

  /**
   * Writes a snapshot. When it is on disk, deletes all except the newest {@link
   * RatisSettings#SNAPSHOTS_RETAINED}.
   *
   * @return size of the new snapshot in bytes
   */
  long write(StateCopy copy) throws IOException {
    Path file = folder().resolve("snapshot." + copy.term() + "_" + copy.index());
    Path part = file.resolveSibling(file.getFileName() + PART);
    try {
      SealedFile.write(part, copy.state());
      // Ratis needs the digest to send the file to a member that lacks entries.
      MD5FileUtil.saveMD5File(file.toFile(), MD5FileUtil.computeMd5ForFile(part.toFile()));
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
    DurableFile.force(folder());
    reload();
    deleteOld();
    return Files.size(file);
  }

  private void deleteOld() throws IOException {
    List<SingleFileSnapshotInfo> old;
    synchronized (this) {
      int retained = Math.min(RatisSettings.SNAPSHOTS_RETAINED, newestFirst.size());
      old = newestFirst.subList(retained, newestFirst.size());
      newestFirst = newestFirst.subList(0, retained);
    }
    // Outside the lock, because it can take long to delete a large file.
    for (SingleFileSnapshotInfo snapshot : old) {
      delete(snapshot);
    }
  }

  static void delete(SingleFileSnapshotInfo snapshot) throws IOException {
    Path file = snapshot.getFile().getPath();
    Files.deleteIfExists(file);
    Files.deleteIfExists(file.resolveSibling(file.getFileName() + MD5));
  }

  /** Renames a damaged file, so that it is not used, but can be examined. */
  void setAside(SingleFileSnapshotInfo info) throws IOException {
    Path file = info.getFile().getPath();
    Files.move(
        file,
        file.resolveSibling(file.getFileName() + ".damaged"),
        StandardCopyOption.REPLACE_EXISTING);
    reload();
  }

  @Override
  public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
    List<SingleFileSnapshotInfo> files = newestFirst();
    return files.isEmpty() ? null : files.getFirst();
  }

  @Override
  public void format() {
    // A new group has no snapshot.
  }

  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
    // Ratis calls this on the thread that applies the log, which must not wait for the disk.
    // write() deletes old snapshots.
  }

  private SingleFileSnapshotInfo info(Path file, TermIndex at) throws IOException {
    var stored = MD5FileUtil.readStoredMd5ForFile(file.toFile());
    var digest = stored == null ? MD5FileUtil.computeMd5ForFile(file.toFile()) : stored;
    return new SingleFileSnapshotInfo(new FileInfo(file, digest), at.getTerm(), at.getIndex());
  }

  private Path folder() {
    if (dir == null) {
      throw new IllegalStateException(
          "internal error: the snapshots are used before their folder is known");
    }
    return dir;
  }
}
