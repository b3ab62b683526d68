package io.distric.counts;

/**
 * A period that is divided into equal bars.
 *
 * @param since start of the first bar in milliseconds since the epoch
 * @param minutes length of a bar: a divisor or a multiple of 60
 */
public record Bars(long since, int minutes, int count) {

  /** For so many hours, bars can be shorter than an hour. */
  public static final int HOURS_BY_MINUTE = 48;

  /** Maximum length of a period. */
  public static final int MINUTES_MAX = CountFiles.HOURS_MAX * 60;

  static final long MINUTE_MILLIS = 60_000;

  /** Returns the bars that cover a period. Each begins at a multiple of its length. */
  public static Bars covering(long before, int periodMinutes, int barMinutes) {
    long millis = barMinutes * MINUTE_MILLIS;
    long first = Math.floorDiv(before - periodMinutes * MINUTE_MILLIS, millis);
    return new Bars(first * millis, barMinutes, (int) (Math.ceilDiv(before, millis) - first));
  }

  /** Returns the end of the last bar. */
  public long before() {
    return since + MINUTE_MILLIS * minutes * count;
  }

  /** Returns whether a time is in the period. */
  public boolean contain(long time) {
    return time >= since && time < before();
  }

  int indexOf(long time) {
    return (int) ((time - since) / (minutes * MINUTE_MILLIS));
  }
}
