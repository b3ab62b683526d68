package io.distric.counts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Arrays;

/** The count of one series in one hour. Confined like its {@link HourCounts}. */
final class Tally {

  private static final int SECONDS = 3600;
  private static final long[] NO_MINUTES = {};

  long total;

  /** The seconds of the first and the last case, from the start of the hour. */
  int first = SECONDS;

  int last;

  /** Ends with the last minute that has a case. Empty in old hours. */
  long[] minutes = NO_MINUTES;

  /** Adds cases of one minute. */
  void add(long count, int firstSecond, int lastSecond) {
    int minute = firstSecond / 60;
    grow(minute + 1);
    minutes[minute] += count;
    total += count;
    first = Math.min(first, firstSecond);
    last = Math.max(last, lastSecond);
  }

  /** Takes the higher counts of another copy. Returns whether the total has grown. */
  boolean merge(Tally other) {
    long before = total;
    grow(other.minutes.length);
    for (int i = 0; i < other.minutes.length; i++) {
      minutes[i] = Math.max(minutes[i], other.minutes[i]);
    }
    total = Math.max(Math.max(total, other.total), Arrays.stream(minutes).sum());
    first = Math.min(first, other.first);
    last = Math.max(last, other.last);
    return total > before;
  }

  private void grow(int length) {
    if (minutes.length < length) {
      minutes = Arrays.copyOf(minutes, length);
    }
  }

  /** Returns whether it had minutes. */
  boolean dropMinutes() {
    boolean had = minutes.length > 0;
    minutes = NO_MINUTES;
    return had;
  }

  void write(WireWriter out) {
    out.varint(total);
    out.varint(first);
    out.varint(last);
    out.varint(minutes.length);
    for (long count : minutes) {
      out.varint(count);
    }
  }

  static Tally read(WireReader in) {
    Tally tally = new Tally();
    tally.total = in.varint();
    tally.first = in.varintIn(0, SECONDS);
    tally.last = in.varintIn(0, SECONDS);
    tally.grow(in.varintIn(0, 60));
    for (int i = 0; i < tally.minutes.length; i++) {
      tally.minutes[i] = in.varint();
    }
    return tally;
  }
}
