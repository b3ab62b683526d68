package io.distric.dsl.match.message;

import io.distric.dsl.match.text.TextKey;
import io.distric.dsl.value.KeyHash;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/**
 * Hashes values for equality tests. Equal values have equal hashes. 0 means no hash. The hash of a
 * text is its {@link TextKey}; other hashes are negative.
 */
public final class SlotHash {

  private SlotHash() {}

  /** Returns the hash of a value, or 0 if it is no text, number or boolean. */
  public static long of(Value value) {
    return switch (value) {
      case Value.Text text -> {
        byte[] utf8 = text.value().getBytes(StandardCharsets.UTF_8);
        yield TextKey.of(utf8, 0, utf8.length);
      }
      case Value.Num number -> number(number.value());
      case Value.Bool bool -> bool(bool.value());
      case Value.Missing _, Value.Null _, Value.Time _, Value.Length _ -> 0;
      case Value.Items _, Value.Fields _ -> 0;
    };
  }

  static long number(long digits, int scale) {
    return KeyHash.mix(digits, scale + 1L) | Long.MIN_VALUE;
  }

  static long bool(boolean value) {
    return value ? -1 : -2;
  }

  private static long number(BigDecimal number) {
    BigDecimal shortened = Decimals.shorten(number);
    return shortened == null
        ? KeyHash.mix(number.stripTrailingZeros().hashCode(), 7) | Long.MIN_VALUE
        : number(shortened.unscaledValue().longValueExact(), shortened.scale());
  }

  /** Returns the hash of the value in a slot. */
  public static long of(MessageSlots slots, int slot) {
    return switch (slots.kind(slot)) {
      case MessageSlots.TEXT, MessageSlots.OWN_TEXT ->
          TextKey.of(slots.source(slot), slots.from(slot), slots.to(slot));
      case MessageSlots.NUMBER -> number(slots.digits(slot), slots.scale(slot));
      case MessageSlots.FALSE, MessageSlots.TRUE -> bool(slots.kind(slot) == MessageSlots.TRUE);
      case MessageSlots.VALUE -> of(slots.value(slot));
      default -> 0;
    };
  }
}
