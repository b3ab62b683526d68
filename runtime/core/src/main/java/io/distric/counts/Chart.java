package io.distric.counts;

import io.distric.codec.WireReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
  private final Function<CountKey, @Nullable CountKey> shownKey;

  /**
   * The series of stored keys, because each hour repeats them. Empty for a key that is left out.
   */
  private final Map<ByteBuffer, Optional<Series>> byStoredKey = new HashMap<>();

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

  Chart(Bars bars, long oldestHour, Function<CountKey, @Nullable CountKey> shownKey) {
    this.shownKey = shownKey;
    this.bars = bars;
    this.oldestHour = oldestHour;
    this.seriesMax = Math.min(SERIES_MAX, VALUES_MAX / bars.count());
  }

  void add(ByteBuffer key, long hourStart, Tally tally) {
    long first = hourStart + tally.first * 1000L;
    long last = hourStart + tally.last * 1000L;
    if (bars.minutes() >= 60 || tally.minutes.length == 0) {
      if (bars.contain(first)) {
        seriesOf(key).ifPresent(sum -> addToBar(sum, tally.total, first, last));
      }
      return;
    }
    Series sum = null;
    for (int minute = 0; minute < tally.minutes.length; minute++) {
      long start = hourStart + minute * Bars.MINUTE_MILLIS;
      if (tally.minutes[minute] > 0 && bars.contain(start)) {
        sum = sum == null ? seriesOf(key).orElse(null) : sum;
        if (sum == null) {
          return;
        }
        addToBar(
            sum, tally.minutes[minute], Math.max(first, start), Math.min(last, start + 59_000));
      }
    }
  }

  private Optional<Series> seriesOf(ByteBuffer storedKey) {
    Optional<Series> known = byStoredKey.get(storedKey);
    if (known != null) {
      return known;
    }
    // A copy, so that the map does not keep the bytes of the whole hour.
    byte[] key = new byte[storedKey.remaining()];
    storedKey.duplicate().get(key);
    Optional<Series> found =
        Optional.ofNullable(shownKey.apply(CountKey.read(new WireReader(key))))
            .map(this::withinLimit);
    if (byStoredKey.size() < SERIES_MAX) {
      byStoredKey.put(ByteBuffer.wrap(key), found);
    }
    return found;
  }

  private Series withinLimit(CountKey key) {
    boolean fits = series.size() < seriesMax || series.containsKey(key);
    return series.computeIfAbsent(
        fits ? key : key.beyondLimit(), it -> new Series(it, bars.count()));
  }

  private void addToBar(Series sum, long count, long first, long last) {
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
