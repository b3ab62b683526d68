package io.distric.replica;

import java.nio.file.Path;

/**
 * The reason why a replicated log has stopped on this node.
 *
 * @param entry the entry that cannot be applied, as {@code GROUP:INDEX}; empty if the disk or
 *     another part of the environment failed
 * @param removed whether the other members have removed this one, so that the logs stay closed
 * @param lacksHeap whether the heap is too small for the stored data
 * @param isConflict whether a leader lacks committed entries, so that the logs stay closed
 */
public record Fault(
    String why, String entry, boolean removed, boolean lacksHeap, boolean isConflict) {
  /**
   * Returns the fault of a log whose leader lacks committed entries. The logs stay closed.
   *
   * @param folder has the data of all logs in the set
   */
  public static Fault ofConflict(String log, String leader, long committed, Path folder) {
    String why =
        ("two histories of replicated log '%s' exist: the leader %s lacks entries up to %d that are"
             + " committed in '%s'. This folder can have the only copy of acknowledged messages, so"
             + " it stays as it is. See 'Two histories' in docs/operate/recovery.md")
            .formatted(log, leader, committed, folder);
    return new Fault(why, "", false, false, true);
  }

  public static Fault ofRemoval() {
    return new Fault(
        "the other coordinators have removed this node from the cluster. Stop it, or restart it to"
            + " join again as a new member",
        "",
        true,
        false,
        false);
  }

  public static Fault ofEnvironment(String why) {
    return new Fault(why, "", false, false, false);
  }

  public static Fault ofEnvironment(String why, Throwable failure) {
    return new Fault(why, "", false, HeapRoom.isLack(failure), false);
  }

  public static Fault ofEntry(String why, String entry) {
    return new Fault(why, entry, false, false, false);
  }
}
