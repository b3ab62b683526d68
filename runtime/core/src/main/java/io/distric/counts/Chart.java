package io.distric.counts;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The counts of a period, for each series and bar. Confined to one thread. */
public final class Chart {

  /** Maximum number of series. Further ones are counted together. */
  public static final int SERIES_MAX = 10_000;

  /** Maximum number of bars in all series together. */
  private static final int VALUES_MAX = 500_000;

  private final Bars bars;
  private final long oldestHour;
  private final int seriesMax;
  private final Map<CountKey, Series> series = new HashMap<>();

  /** The counts of one key. Its times are in milliseconds since the epoch, and whole seconds. */
  public static final class Series {
    private final CountKey key;
    private final long[] counts;
    private long total;
    private long first = Long.MAX_VALUE;
    private long last;

    private Series(CountKey key, int bars) {
      this.key = key;
      this.counts = new long[bars];
    }

    public CountKey key() {
      return key;
    }

    public long[] counts() {
      return counts.clone();
    }

    public long total() {
      return total;
    }

    public long first() {
      return first;
    }

    public long last() {
      return last;
    }
  }

  Chart(Bars bars, long oldestHour) {
    this.bars = bars;
    this.oldestHour = oldestHour;
    this.seriesMax = Math.min(SERIES_MAX, VALUES_MAX / bars.count());
  }

  void add(CountKey key, long hourStart, Tally tally) {
    long first = hourStart + tally.first * 1000L;
    long last = hourStart + tally.last * 1000L;
    if (bars.minutes() >= 60 || tally.minutes.length == 0) {
      addToBar(key, tally.total, first, last);
      return;
    }
    for (int minute = 0; minute < tally.minutes.length; minute++) {
      long start = hourStart + minute * Bars.MINUTE_MILLIS;
      addToBar(key, tally.minutes[minute], Math.max(first, start), Math.min(last, start + 59_000));
    }
  }

  private void addToBar(CountKey key, long count, long first, long last) {
    if (count == 0 || !bars.contain(first)) {
      return;
    }
    boolean fits = series.size() < seriesMax || series.containsKey(key);
    Series sum =
        series.computeIfAbsent(fits ? key : key.beyondLimit(), it -> new Series(it, bars.count()));
    sum.counts[bars.indexOf(first)] += count;
    sum.total += count;
    sum.first = Math.min(sum.first, first);
    sum.last = Math.max(sum.last, last);
  }

  /**
   * Returns the start of the oldest stored hour, also outside of the period; 0 if there is none.
   */
  public long oldestHour() {
    return oldestHour;
  }

  /** Returns the series that have cases, the largest first. */
  public List<Series> series() {
    return series.values().stream()
        .sorted(
            Comparator.comparingLong(Series::total)
                .reversed()
                .thenComparingLong(Series::first)
                .thenComparing(it -> it.key.name()))
        .toList();
  }

  /** Returns the sums of all series with the same status, for each bar. */
  public SortedMap<String, long[]> totals() {
    SortedMap<String, long[]> totals = new TreeMap<>();
    for (Series each : series.values()) {
      long[] sums = totals.computeIfAbsent(each.key.status(), _ -> new long[bars.count()]);
      Arrays.setAll(sums, bar -> sums[bar] + each.counts[bar]);
    }
    return totals;
  }
}
