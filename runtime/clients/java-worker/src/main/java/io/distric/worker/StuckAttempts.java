package io.distric.worker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds attempts that ignore their interrupt. Confined to the loop. The slots limit their number.
 * Times are those of {@link System#nanoTime}.
 */
final class StuckAttempts {

  private static final long STUCK_SECONDS = 5;

  private final Map<Attempt, Long> interruptedAt = new LinkedHashMap<>();

  private final Set<Attempt> reported = new HashSet<>();

  void interrupted(Attempt attempt, long nanos) {
    interruptedAt.put(attempt, nanos);
  }

  void returned(Attempt attempt) {
    interruptedAt.remove(attempt);
    reported.remove(attempt);
  }

  /** Returns the number of attempts of a type that have had their warning, and still run. */
  int count(String type) {
    return (int) reported.stream().filter(it -> it.assignment().getType().equals(type)).count();
  }

  /** Returns one warning for each attempt that has become stuck since the last call. */
  List<String> warnings(long nanos) {
    List<Attempt> stuck = new ArrayList<>();
    interruptedAt.forEach(
        (attempt, since) -> {
          if (nanos - since >= TimeUnit.SECONDS.toNanos(STUCK_SECONDS)) {
            stuck.add(attempt);
          }
        });
    stuck.forEach(interruptedAt::remove);
    reported.addAll(stuck);
    return stuck.stream().map(StuckAttempts::warning).toList();
  }

  private static String warning(Attempt attempt) {
    return "The task '%s' (%s) still runs %d s after its cancellation or time limit, and keeps its slot until it returns. Give its calls a time-out, and let it end when its thread is interrupted, or with context.onCancel"
        .formatted(attempt.assignment().getType(), attempt.taskId(), STUCK_SECONDS);
  }
}
