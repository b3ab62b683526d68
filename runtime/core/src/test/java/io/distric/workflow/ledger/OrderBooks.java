package io.distric.workflow.ledger;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The law for {@link Orders}: each confirmed request is used once, dropped by the choice of its
 * sender, or among the dead letters. Each request has a number of its own.
 */
final class OrderBooks {

  private final Journal journal;

  /** For each confirmed request, whether it has {@code drop}. */
  private final SortedMap<Long, Boolean> confirmed = new TreeMap<>();

  private final Map<Long, Integer> uses = new HashMap<>();

  /** The requests that a step has used, or that an operator has delivered. */
  private final Set<Long> arrived = new HashSet<>();

  /** Those that had arrived before a restart, whose instance gets one repetition of each. */
  private final Set<Long> beforeRestart = new HashSet<>();

  /** The number of these repetitions for each request. */
  private final Map<Long, Integer> resent = new HashMap<>();

  OrderBooks(Journal journal) {
    this.journal = journal;
  }

  OrderBooks copy() {
    OrderBooks copy = new OrderBooks(journal);
    copy.confirmed.putAll(confirmed);
    copy.uses.putAll(uses);
    copy.arrived.addAll(arrived);
    copy.beforeRestart.addAll(beforeRestart);
    copy.resent.putAll(resent);
    return copy;
  }

  void confirmed(long request, boolean drop) {
    confirmed.put(request, drop);
  }

  void used(long request) {
    uses.merge(request, 1, Integer::sum);
    arrived.add(request);
  }

  void deliveredAgain(long request) {
    arrived.add(request);
  }

  void restarted() {
    beforeRestart.addAll(arrived);
  }

  void repeated(long request) {
    if (beforeRestart.contains(request)) {
      resent.merge(request, 1, Integer::sum);
    }
  }

  /**
   * Checks the law.
   *
   * @param listed the requests among the dead letters
   * @param atRest whether no request can still wait for an instance or a step
   */
  void check(List<Long> listed, boolean atRest) {
    confirmed.forEach(
        (request, drop) -> {
          int entries = Collections.frequency(listed, request);
          int count = entries + uses.getOrDefault(request, 0);
          if (count > 1 + resent.getOrDefault(request, 0)) {
            journal.broke(
                Rule.REQUEST_DOUBLED,
                request + " has " + entries + " entries, and " + (count - entries) + " uses");
          } else if (drop && entries > 0) {
            journal.broke(Rule.DROPPED_REQUEST_LISTED, request);
          } else if (atRest && !drop && count == 0) {
            journal.broke(Rule.REQUEST_LOST, request);
          }
        });
  }
}
