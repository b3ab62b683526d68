package io.distric.placement;

import io.distric.protocol.WorkerHello;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds up the slots of all workers for some task types. Confined to its owner's context. */
public final class SlotTotals {

  private final Predicate<String> isCounted;
  private Map<String, Long> totals = Map.of();

  /** Creates the totals without workers. */
  public SlotTotals(Predicate<String> isCounted) {
    this.isCounted = isCounted;
  }

  /** Returns the slots of each type that has any. Only a change replaces the map. */
  public Map<String, Long> byType() {
    return totals;
  }

  /** Replaces the last heartbeat of a worker. Null stands for none. */
  public void replace(@Nullable WorkerHello last, @Nullable WorkerHello next) {
    Map<String, Long> changed = new HashMap<>(totals);
    add(last, -1, changed);
    add(next, 1, changed);
    changed.values().removeIf(slots -> slots == 0);
    if (!changed.equals(totals)) {
      totals = Map.copyOf(changed);
    }
  }

  private void add(@Nullable WorkerHello heartbeat, long sign, Map<String, Long> sums) {
    if (heartbeat != null) {
      heartbeat.tasks().stream()
          .filter(slots -> isCounted.test(slots.type()))
          .forEach(slots -> sums.merge(slots.type(), sign * slots.capacity(), Long::sum));
    }
  }
}
