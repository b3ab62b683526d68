package io.distric.counts;

import io.distric.api.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Unusually many instances of a workflow have ended by the same accident in the last hour. The
 * alert {@code DistricAccidents} has the same limits.
 *
 * @param reason the reason of their ends, as a text
 * @param accidents the number of these instances
 * @param failed those of them that have ended as dead letters
 * @param ends all ended instances of the workflow in this hour
 */
public record AccidentRise(String workflow, String reason, long accidents, long failed, long ends) {

  private static final int HOUR_MINUTES = 60;
  private static final int DAY_MINUTES = 24 * HOUR_MINUTES;
  private static final int ACCIDENTS_MIN = 3;

  /** The share of accidents must exceed twice that of the day before by so much. */
  private static final double MARGIN = 0.05;

  /** A higher share is always reported, so that a long outage never becomes usual. */
  private static final double USUAL_MAX = 0.5;

  /** Returns the rises, the largest first. The time is in milliseconds since the epoch. */
  public static List<AccidentRise> find(Counts counts, long now) {
    Bars hour = Bars.covering(now + 1, HOUR_MINUTES, 1);
    Sums recent = new Sums(counts, hour);
    long hourBegin = Math.floorDiv(hour.since(), HourCounts.MILLIS) * HourCounts.MILLIS;
    Sums usual = new Sums(counts, Bars.covering(hourBegin, DAY_MINUTES, HOUR_MINUTES));
    List<AccidentRise> rises = new ArrayList<>();
    recent.accidents.forEach(
        (cause, count) -> {
          double limit = Math.min(USUAL_MAX, MARGIN + 2 * usual.share(cause));
          if (count >= ACCIDENTS_MIN && recent.share(cause) > limit) {
            long failed = recent.failed.getOrDefault(cause, 0L);
            rises.add(
                new AccidentRise(
                    cause.workflow(), cause.reason(), count, failed, recent.ends(cause)));
          }
        });
    rises.sort(
        Comparator.comparingLong(AccidentRise::accidents)
            .reversed()
            .thenComparing(AccidentRise::workflow)
            .thenComparing(AccidentRise::reason));
    return rises;
  }

  private record Cause(String workflow, String reason) {}

  /** The ends of a period. */
  private static final class Sums {
    final Map<Cause, Long> accidents = new HashMap<>();
    final Map<Cause, Long> failed = new HashMap<>();
    private final Map<String, Long> ends = new HashMap<>();

    Sums(Counts counts, Bars period) {
      for (Chart.Series series : counts.chart(Measure.ENDS, period, key -> key).series()) {
        CountKey key = series.key();
        ends.merge(key.name(), series.total(), Long::sum);
        if (!key.step().isEmpty()) {
          Cause cause = new Cause(key.name(), key.step());
          accidents.merge(cause, series.total(), Long::sum);
          if (key.status().equals(Status.FAILED.word())) {
            failed.put(cause, series.total());
          }
        }
      }
    }

    long ends(Cause cause) {
      return ends.getOrDefault(cause.workflow(), 0L);
    }

    double share(Cause cause) {
      return (double) accidents.getOrDefault(cause, 0L) / Math.max(1, ends(cause));
    }
  }
}
