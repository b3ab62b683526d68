package io.distric.dsl.meaning;

import java.util.function.Supplier;

/**
 * Says how the functions with a time zone read a text such as {@code "2027-03-05"} on a thread.
 * From engine level 12 on, it is that day in the zone. Before, it is midnight in UTC, which is the
 * previous day west of UTC. A workflow engine needs both, because open instances keep their
 * results.
 *
 * @param inUtc whether the text is midnight in UTC
 * @param firstInstance the number of the first instance with this reading. The instances before it
 *     have {@link #UTC}
 */
public record DateReading(boolean inUtc, long firstInstance) {

  /** The reading that the manual describes. */
  public static final DateReading DAY = new DateReading(false, 0);

  /** The reading up to engine level 11. */
  public static final DateReading UTC = new DateReading(true, 0);

  private static final ScopedValue<DateReading> CURRENT = ScopedValue.newInstance();

  /** Returns the reading of this thread. */
  public static DateReading current() {
    return CURRENT.orElse(DAY);
  }

  /** Returns the result of a function whose expressions have this reading. */
  public <T> T call(Supplier<T> function) {
    return equals(current())
        ? function.get()
        : ScopedValue.where(CURRENT, this).call(function::get);
  }
}
