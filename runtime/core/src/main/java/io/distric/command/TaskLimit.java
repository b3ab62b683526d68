package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.value.Times;
import java.time.Duration;

/**
 * A limit for the tasks of one type in the whole cluster.
 *
 * @param starts maximum number of attempts that start within any period; 0: no limit
 * @param periodMillis length of the period in milliseconds; at least 1
 * @param running maximum number of attempts that run at once; 0: no limit
 */
public record TaskLimit(int starts, long periodMillis, int running) {

  public static final TaskLimit NONE = new TaskLimit(0, 1, 0);

  public TaskLimit {
    if (starts < 0 || periodMillis < 1 || running < 0) {
      throw new IllegalArgumentException(
          "invalid limit: %d starts in %d ms, %d at once".formatted(starts, periodMillis, running));
    }
  }

  /** Returns whether the tasks are not limited. */
  public boolean isNone() {
    return starts == 0 && running == 0;
  }

  /**
   * Returns the limit for one partition. The shares of all partitions add up to this limit, unless
   * it is lower than the number of partitions: each partition gets at least 1.
   */
  public TaskLimit share(int partition, int partitions) {
    return new TaskLimit(
        share(starts, partition, partitions), periodMillis, share(running, partition, partitions));
  }

  private static int share(int total, int partition, int partitions) {
    int share = total / partitions + (partition < total % partitions ? 1 : 0);
    return total == 0 ? 0 : Math.max(1, share);
  }

  /** Returns the limit of the starts, such as {@code 10/1s}; empty if there is none. */
  public String rate() {
    return starts == 0 ? "" : starts + "/" + Times.spell(Duration.ofMillis(periodMillis));
  }

  public void writeTo(WireWriter out) {
    out.varint(starts);
    out.varint(periodMillis);
    out.varint(running);
  }

  /** Reads a limit that {@link #writeTo} has written. */
  public static TaskLimit readFrom(WireReader in) {
    int starts = in.varintIn(0, Integer.MAX_VALUE);
    long periodMillis = in.varint();
    int running = in.varintIn(0, Integer.MAX_VALUE);
    if (periodMillis < 1) {
      throw in.damaged("a limit of tasks has a period of " + periodMillis + " ms");
    }
    return new TaskLimit(starts, periodMillis, running);
  }
}
