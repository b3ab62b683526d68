package io.distric.workflow.state.queue;

import java.util.TreeMap;

/** Counts the unusual tasks of each type. Confined to the apply thread. */
public final class TypeCounts {
  private final Counter gated = new Counter();
  private final Counter special = new Counter();
  private final Counter unended = new Counter();

  private static final class Counter {
    final TreeMap<String, Integer> byType = new TreeMap<>();
    int total;

    void add(String type, int tasks) {
      total += tasks;
      byType.merge(type, tasks, (old, more) -> old + more == 0 ? null : old + more);
    }
  }

  /** Returns the number of ready tasks that wait at the {@link ClaimGate}. */
  public int gated() {
    return gated.total;
  }

  public int gated(String type) {
    return gated.byType.getOrDefault(type, 0);
  }

  /** Returns the number of the other ready tasks that not every worker can run. */
  public int special() {
    return special.total;
  }

  public int special(String type) {
    return special.byType.getOrDefault(type, 0);
  }

  /** Returns the number of {@link UnendedAttempts} of a type. */
  int unended(String type) {
    return unended.byType.getOrDefault(type, 0);
  }

  void countGated(String type, int tasks) {
    gated.add(type, tasks);
  }

  void countSpecial(String type, int tasks) {
    special.add(type, tasks);
  }

  void countUnended(String type, int attempts) {
    unended.add(type, attempts);
  }
}
