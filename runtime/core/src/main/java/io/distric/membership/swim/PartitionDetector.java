package io.distric.membership.swim;

import io.distric.membership.MemberEvent;
import io.distric.membership.MemberEvent.Side;
import io.distric.membership.MemberStatus;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Detects that many members stop answering at the same time, which indicates a network partition.
 * Part of {@link Membership}, and called by its thread.
 */
final class PartitionDetector {

  private static final int MISSING_MIN = 2;

  /** Number of windows after which a partition no longer influences suspicions. */
  private static final int WINDOWS_MAX = 10;

  /**
   * Maximum number of rounds before a partition is reported, even if more members keep
   * disappearing.
   */
  private static final int SETTLING_ROUNDS_MAX = 5;

  private final StepContext step;
  private final MemberTable table;
  private final double share;
  private final long window;
  private final long settling;

  /** Members that stopped answering, with the time. */
  private final Map<Integer, Long> missing = new LinkedHashMap<>();

  /**
   * Members of a reported partition that have been missing for so long that suspicions ignore them.
   */
  private final Set<Integer> away = new LinkedHashSet<>();

  /** Number of members of the reported partition that answer again. */
  private int awayReturned;

  /** Number of members that left the member list while they were in {@code away}. */
  private int awayForgotten;

  /** Number of members that answer again since {@code suspectedSince}. */
  private int returned;

  private boolean suspected;
  private long suspectedSince;
  private boolean reported;

  /** Number of members that had stopped answering in the previous round. */
  private int previousCount;

  /** Whether this node has a Raft leader with a quorum: 1 yes, -1 no, 0 unknown. */
  private int quorum;

  PartitionDetector(StepContext step, Timing timing, MemberTable table) {
    this.step = step;
    this.table = table;
    share = timing.config.partitionShare();
    window = timing.config.partitionWindow().toMillis();
    settling = SETTLING_ROUNDS_MAX * timing.interval;
  }

  /** Whether a partition is likely, so that suspicions last longer. */
  boolean suspected() {
    return suspected;
  }

  void quorum(boolean majority) {
    quorum = majority ? 1 : -1;
  }

  /** Handles a member that failed or that several members suspect. */
  void gone(int number) {
    if (table.status(number) == MemberStatus.LEFT) {
      forget(number);
      return;
    }
    missing.putIfAbsent(number, step.now);
    // A quick test, because many members can fail at once. The exact one below is stricter.
    if (!suspected && missing.size() >= share * table.live()) {
      forgetOld();
      // Members that failed a moment ago do not count as live, but belong to the former size.
      int before = table.live() + failed();
      if (missing.size() >= MISSING_MIN && missing.size() >= share * before) {
        begin();
      }
    }
  }

  /** Handles a member that answers again. */
  void back(int number) {
    if (missing.remove(number) != null && suspected) {
      returned++;
    }
    awayReturned += away.remove(number) ? 1 : 0;
  }

  /** Handles a member that left or was removed from the member list. */
  void forget(int number) {
    missing.remove(number);
    awayForgotten += away.remove(number) ? 1 : 0;
  }

  /**
   * Updates the state once in a round. A partition is reported when a round brings no new missing
   * members, so that the report is nearly always complete. It ends when nearly all members are
   * back. After some time the missing members no longer influence suspicions, but the end is
   * reported only when they are back.
   */
  void check() {
    checkAway();
    if (!suspected) {
      return;
    }
    int now = missing.size() + returned;
    if (!reported && (now == previousCount || step.now - suspectedSince >= settling)) {
      report();
    }
    previousCount = now;
    boolean healed = missing.size() * 10 <= returned;
    if (healed || step.now - suspectedSince > WINDOWS_MAX * window) {
      suspected = false;
      if (reported && healed) {
        step.raise(new MemberEvent.PartitionEnded(returned, missing.size()));
      } else if (reported) {
        away.addAll(missing.keySet());
        awayReturned += returned;
      }
      missing.clear();
    }
  }

  private void checkAway() {
    if (!away.isEmpty() || awayReturned > 0) {
      int absent = away.size() + awayForgotten;
      if (absent * 10 <= awayReturned) {
        step.raise(new MemberEvent.PartitionEnded(awayReturned, absent));
        away.clear();
      }
    }
    if (away.isEmpty()) {
      awayReturned = 0;
      awayForgotten = 0;
    }
  }

  private void begin() {
    suspected = true;
    reported = false;
    previousCount = -1;
    suspectedSince = step.now;
    returned = 0;
  }

  private void report() {
    reported = true;
    List<String> ids = new ArrayList<>();
    missing.keySet().forEach(number -> ids.add(table.id(number)));
    int coordinators = liveCoordinators();
    step.raise(
        new MemberEvent.PartitionSuspected(
            ids,
            table.live() - unreachable(),
            zones(),
            coordinators,
            table.coordinators(),
            side(coordinators)));
  }

  private Side side(int coordinators) {
    if (quorum != 0) {
      return quorum > 0 ? Side.MAJORITY : Side.MINORITY;
    }
    if (table.coordinators() == 0) {
      return Side.UNKNOWN;
    }
    return coordinators * 2 > table.coordinators() ? Side.MAJORITY : Side.MINORITY;
  }

  private void forgetOld() {
    Iterator<Long> times = missing.values().iterator();
    while (times.hasNext() && step.now - times.next() > window) {
      times.remove();
    }
  }

  private int failed() {
    return missing.size() - unreachable();
  }

  /** Number of missing members that are only suspected, so that they still count as live. */
  private int unreachable() {
    return (int) missing.keySet().stream().filter(number -> table.status(number).live()).count();
  }

  private int liveCoordinators() {
    return (int)
        IntStream.range(0, table.numbers())
            .filter(number -> table.has(number) && table.profile(number).coordinator())
            .filter(this::answers)
            .count();
  }

  private List<String> zones() {
    Map<String, Integer> answering = new TreeMap<>();
    for (int number = 0; number < table.numbers(); number++) {
      if (table.has(number)) {
        String zone = table.profile(number).zone();
        answering.merge(zone, answers(number) ? 1 : 0, Integer::sum);
      }
    }
    answering.entrySet().removeIf(zone -> zone.getValue() > 0 || zone.getKey().isEmpty());
    return List.copyOf(answering.keySet());
  }

  private boolean answers(int number) {
    return table.status(number) == MemberStatus.ALIVE
        || (table.status(number) == MemberStatus.SUSPECTED && !missing.containsKey(number));
  }
}
