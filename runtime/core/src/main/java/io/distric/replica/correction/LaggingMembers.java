package io.distric.replica.correction;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the deletion of log entries on the leader while a member gets a snapshot, until the member
 * has caught up. Otherwise, a member with a slow connection could need another snapshot as soon as
 * it has received one. Thread-safe.
 */
public final class LaggingMembers {

  private static final Logger LOG = LoggerFactory.getLogger(LaggingMembers.class);

  /** Number of new snapshots after which the entries are deleted anyway. */
  private static final int SNAPSHOTS_MAX = 16;

  /** After this time without an answer, a member has stopped. It gets a snapshot when it starts. */
  private static final long SILENCE_MILLIS_MAX = TimeUnit.SECONDS.toMillis(30);

  private final String group;
  private final Supplier<RaftServer.@Nullable Division> log;
  private final BooleanSupplier joining;
  private final long freeBytesMin;

  /** Members that get a snapshot, or the entries after it. */
  private Set<String> lagging = Set.of();

  /** Index up to which the last snapshots allow to delete entries; -1: none. */
  private long deletable = -1;

  /** Number of snapshots since entries were last deleted. */
  private int delayed;

  /**
   * Creates an object that delays nothing yet.
   *
   * @param group name of the log
   * @param log returns the log in the Ratis server, or null if it is not open
   * @param joining whether a new member is being added
   * @param freeBytesMin with less free disk space, nothing is delayed
   */
  public LaggingMembers(
      String group,
      Supplier<RaftServer.@Nullable Division> log,
      BooleanSupplier joining,
      long freeBytesMin) {
    this.group = group;
    this.log = log;
    this.joining = joining;
    this.freeBytesMin = freeBytesMin;
  }

  /**
   * Returns the index up to which entries can be deleted; -1: none. Called for each new snapshot.
   *
   * @param index index up to which the snapshots allow it; -1: none
   */
  public synchronized long deletable(long index) {
    deletable = index;
    RaftServer.Division open = log.get();
    if (index < 0 || open == null || !isNeeded(open)) {
      delayed = 0;
      return index;
    }
    delayed++;
    long free = open.getRaftStorage().getStorageDir().getRoot().getUsableSpace();
    if (delayed <= SNAPSHOTS_MAX && free >= freeBytesMin) {
      return -1;
    }
    LOG.warn(
        "Replicated log '{}' is too far ahead of {}. To free disk space, this node deletes entries"
            + " that are still needed there, and sends another snapshot. Check the network between"
            + " the coordinators",
        group,
        lagging.isEmpty() ? "a new coordinator" : "coordinator " + String.join(" and ", lagging));
    delayed = 0;
    return index;
  }

  /**
   * Returns whether a delayed deletion can be repeated, because the members have caught up. Call it
   * several times a second: it also notices members that begin to get a snapshot.
   */
  public synchronized boolean haveCaughtUp() {
    RaftServer.Division open = log.get();
    return open != null && !isNeeded(open) && delayed > 0;
  }

  /** Whether a member gets a snapshot or the entries after it, or is being added. */
  public synchronized boolean exist() {
    return !lagging.isEmpty() || joining.getAsBoolean();
  }

  private boolean isNeeded(RaftServer.Division open) {
    Set<String> laggingNow = new HashSet<>();
    if (open.getInfo().isLeader()) {
      long start = open.getRaftLog().getStartIndex();
      Map<String, Long> silence = SilentMembers.silence(open);
      for (CommitInfoProto info : open.getCommitInfos()) {
        String member = RaftPeerId.valueOf(info.getServer().getId()).toString();
        long committed = info.getCommitIndex();
        boolean answers = silence.getOrDefault(member, Long.MAX_VALUE) <= SILENCE_MILLIS_MAX;
        boolean needsSnapshot = committed + 1 < start;
        boolean caughtUp = deletable >= 0 && committed >= deletable;
        if (answers && !caughtUp && (needsSnapshot || lagging.contains(member))) {
          laggingNow.add(member);
        }
      }
    }
    lagging = laggingNow;
    return exist();
  }
}
