package io.distric.dsl.window;

import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Windows store the smallest and largest time as a number of seconds since the epoch. */
final class StoredTimes {

  private static final int NANO_DIGITS = 9;

  private StoredTimes() {}

  /** Returns null if a value is neither a time nor a text with one. */
  static @Nullable BigDecimal seconds(Value value) {
    return Functions.timestamp(value) instanceof Value.Time(var time)
        ? BigDecimal.valueOf(time.getEpochSecond())
            .add(BigDecimal.valueOf(time.getNano(), NANO_DIGITS))
            .stripTrailingZeros()
        : null;
  }

  static Value time(@Nullable BigDecimal seconds) {
    if (seconds == null) {
      return Value.Missing.MISSING;
    }
    BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
    long nanos = seconds.subtract(whole).movePointRight(NANO_DIGITS).longValue();
    return new Value.Time(Instant.ofEpochSecond(whole.longValue(), nanos));
  }
}
