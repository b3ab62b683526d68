package io.distric.replica.correction;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Tells the followers of a log that its last entry is committed. They learn this with the next
 * entry. If none follows, the leader sends an early heartbeat, because its regular one can be half
 * a second away. Thread-safe.
 */
public final class CommitNotice {

  /** After an entry for which no follower waits, the leader waits this long for another one. */
  static final long WAIT_MILLIS = 10;

  private final List<LogAppender> senders = new CopyOnWriteArrayList<>();

  /** The highest committed index for which a follower waits. */
  private final AtomicLong awaited = new AtomicLong(-1);

  /** Tells the followers at once that an index is committed, unless they have been told. */
  public void sendNow(long index) {
    if (awaited.getAndAccumulate(index, Math::max) < index) {
      senders.forEach(LogAppender::notifyLogAppender);
    }
  }

  /** The commit that one follower knows. Confined to the thread of its sender. */
  final class Follower {

    private final LogAppender sender;
    private volatile long told = -1;
    private long entriesSentAt = System.nanoTime();

    Follower(LogAppender sender) {
      this.sender = sender;
    }

    void start() {
      senders.add(sender);
    }

    void stop() {
      senders.remove(sender);
    }

    /**
     * Notes a request to the follower.
     *
     * @param behindEntries whether earlier entries had no answer when it was created
     */
    void sent(AppendEntriesRequestProto request, boolean behindEntries) {
      long commit = request.getLeaderCommit();
      if (request.getEntriesCount() > 0) {
        told = Math.min(commit, request.getEntriesList().getLast().getIndex());
        entriesSentAt = System.nanoTime();
      } else if (!behindEntries && !sender.hasAppendEntries()) {
        told = commit;
      }
    }

    /** Whether a follower waits for a commit that this one does not know. Thread-safe. */
    boolean isAwaited() {
      return told < awaited.get();
    }

    /**
     * Returns the time after which the sender has to ask again; 0 if a heartbeat is due.
     *
     * @param behindEntries whether entries have no answer; a heartbeat then commits nothing
     */
    long waitMillis(boolean behindEntries) {
      if (sender.hasAppendEntries() || told >= sender.getRaftLog().getNextIndex() - 1) {
        return Long.MAX_VALUE;
      }
      if (behindEntries || told >= sender.getRaftLog().getLastCommittedIndex()) {
        // During a short wait, answers and commits do not wake the sender, see SenderSignal.
        return WAIT_MILLIS;
      }
      long waited = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - entriesSentAt);
      return isAwaited() ? 0 : Math.max(0, WAIT_MILLIS - waited);
    }
  }
}
