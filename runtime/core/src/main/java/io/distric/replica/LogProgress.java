package io.distric.replica;

import java.util.Map;

/**
 * How far a member has come in a replicated log, and what it knows of the others.
 *
 * @param term term of the last entry that it has, and knows as committed
 * @param index index of this entry; -1: none
 * @param confirmed for each other member, the last committed entry that this member had on its disk
 */
public record LogProgress(long term, long index, Map<String, Long> confirmed) {

  public LogProgress {
    confirmed = Map.copyOf(confirmed);
  }

  /** Index of the last committed entry that another member is known to have had; -1: none. */
  public long confirmedBy(String member) {
    return confirmed.getOrDefault(member, -1L);
  }

  /**
   * Whether a member has confirmed more than a log with this last entry has. An entry of a later
   * term follows an accepted loss, or belongs to another history.
   */
  public boolean hasSeenFurther(String member, long lastTerm, long lastIndex) {
    return lastTerm <= term && lastIndex < confirmedBy(member);
  }

  /** Whether a log with this last entry lacks entries that the member knows as committed. */
  public boolean isAheadOf(long lastTerm, long lastIndex) {
    return term > lastTerm || (term == lastTerm && index > lastIndex);
  }
}
