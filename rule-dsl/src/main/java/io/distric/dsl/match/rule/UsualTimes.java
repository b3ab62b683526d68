package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import java.time.Month;

/**
 * Recognizes the usual forms of durations and times in a slot with a text, without allocating. A
 * text that it does not recognize can still be valid.
 */
final class UsualTimes {

  private static final int DURATION_DIGITS_MAX = 6;
  private static final int PLACES_MAX = 9;
  private static final String DATE_AND_TIME = "0000-00-00T00:00:00";
  private static final String OFFSET = "00:00";

  private UsualTimes() {}

  /** Whether a text is like {@code 10m}. */
  static boolean isDuration(MessageSlots slots, int slot) {
    byte[] text = slots.source(slot);
    int unit = slots.to(slot) - 1;
    int digits = digits(text, slots.from(slot), unit);
    return digits > 0
        && digits <= DURATION_DIGITS_MAX
        && slots.from(slot) + digits == unit
        && "smhd".indexOf(text[unit]) >= 0;
  }

  /** Whether a text is like {@code 2026-01-31T08:00:00.250+01:00}. */
  static boolean isTime(MessageSlots slots, int slot) {
    byte[] text = slots.source(slot);
    int from = slots.from(slot);
    int to = slots.to(slot);
    int rest = from + DATE_AND_TIME.length();
    if (rest >= to || !hasForm(text, from, DATE_AND_TIME)) {
      return false;
    }
    int places = text[rest] == '.' ? digits(text, rest + 1, to) : 0;
    int month = pair(text, from + 5);
    int day = pair(text, from + 8);
    return month >= 1
        && month <= 12
        && day >= 1
        && day <= Month.of(month).minLength()
        && pair(text, from + 11) < 24
        && pair(text, from + 14) < 60
        && pair(text, from + 17) < 60
        && places <= PLACES_MAX
        && isOffset(text, places == 0 ? rest : rest + 1 + places, to);
  }

  private static boolean isOffset(byte[] text, int from, int to) {
    if (to - from == 1) {
      return text[from] == 'Z';
    }
    return to - from == 1 + OFFSET.length()
        && (text[from] == '+' || text[from] == '-')
        && hasForm(text, from + 1, OFFSET)
        && pair(text, from + 1) < 18
        && pair(text, from + 4) < 60;
  }

  private static boolean hasForm(byte[] text, int from, String form) {
    for (int i = 0; i < form.length(); i++) {
      if ((isDigit(text[from + i]) ? '0' : text[from + i]) != form.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private static int digits(byte[] text, int from, int to) {
    int at = from;
    while (at < to && isDigit(text[at])) {
      at++;
    }
    return at - from;
  }

  private static boolean isDigit(byte character) {
    return character >= '0' && character <= '9';
  }

  private static int pair(byte[] text, int at) {
    return 10 * (text[at] - '0') + (text[at + 1] - '0');
  }
}
