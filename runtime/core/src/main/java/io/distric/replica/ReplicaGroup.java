package io.distric.replica;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One replicated log on this node. Thread-safe. */
public interface ReplicaGroup {

  /** The name of the log, such as {@code catalog} or {@code tasks-0}. */
  String name();

  /**
   * Proposes an entry. The future completes on a thread of the replica with the result of {@link
   * LogMachine#apply}, when a majority has stored the entry and this replica has applied it. It
   * fails with {@link NotLeadingException} if the log did not accept the entry, with {@link
   * EntryTooLargeException} if the entry is too large, and with {@link OutcomeUnknownException} if
   * the log may have accepted it.
   *
   * @param entry the entry; the caller must not change the array
   */
  CompletableFuture<Object> submit(byte[] entry);

  /**
   * Does the same as {@link #submit}, but sends the entry to the leader if another member leads.
   * The entry must not depend on the state of this node.
   */
  default CompletableFuture<Object> submitToLeader(byte[] entry) {
    return submit(entry);
  }

  /** The status of the log on this node. */
  Status status();

  /** Whether the log runs, and this node is a member that takes part in its elections. */
  default boolean votes() {
    return status().running();
  }

  /**
   * Whether a leader has told this node its commit index since the log was opened. A restarted
   * follower learns who leads earlier, and the status then shows no entries that it lacks.
   */
  default boolean knowsCommit() {
    return true;
  }

  /**
   * Whether a refused entry is likely to find a leader soon: the log runs, and this node is
   * connected to other members, with which it forms a majority.
   */
  default boolean expectsLeader() {
    return false;
  }

  /** Whether another member is {@linkplain #isSilent silent}, or will soon be unless it answers. */
  default boolean isOverdue(String member) {
    return false;
  }

  /** Whether another member has answered on no port for the minimum election time-out. */
  default boolean isSilent(String member) {
    return false;
  }

  /**
   * Notes that this node gives its clients the leader's answer from a committed entry, which its
   * replica may not have applied yet.
   */
  default void noteAnswer(long index) {}

  /** Writes a snapshot. Completes with its log index. */
  CompletableFuture<Long> takeSnapshot();

  /**
   * The status of a replicated log, as one of its members sees it.
   *
   * @param running the log works; false from a fault until the log is open again
   * @param elected this member was elected to lead
   * @param leads it leads and has applied all earlier entries, so that it accepts new ones
   * @param leader node id of the leader, empty if none is known
   * @param commit last index that is committed, as far as this member knows
   * @param applied last index that this member has applied
   * @param members node ids of the members
   * @param detail reason why the log does not run, or empty
   * @param lacksHeap it does not run because the heap is too small for the stored data
   */
  record Status(
      boolean running,
      boolean elected,
      boolean leads,
      String leader,
      long term,
      long commit,
      long applied,
      List<String> members,
      String detail,
      boolean lacksHeap) {

    /** The status of a log that does not run. */
    public static Status stopped(List<String> members, String why, boolean lacksHeap) {
      return new Status(false, false, false, "", 0, 0, 0, members, why, lacksHeap);
    }
  }

  /** The entry was not accepted, because this replica is not the leader. */
  final class NotLeadingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message gives the reason. */
    public NotLeadingException(String message) {
      super(message);
    }
  }

  /** The entry was not accepted, because it is too large. */
  final class EntryTooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message gives the size and the limit. */
    public EntryTooLargeException(String message) {
      super(message);
    }
  }

  /** The entry may or may not be in the log. Callers can repeat it with the same key. */
  final class OutcomeUnknownException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message gives the reason. */
    public OutcomeUnknownException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}
