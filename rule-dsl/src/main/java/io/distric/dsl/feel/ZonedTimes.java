package io.distric.dsl.feel;

import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.time.DateTimeException;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the zone in the time of a date and time. Without its date, such a time could not be
 * compared with one that has an offset. So expressions hold both, as in {@code
 * 09:00:00+02:00@Europe/Berlin}, and results show only the zone.
 */
final class ZonedTimes {

  private static final Pattern HELD = Pattern.compile("([0-9:.]{8,18})(?:Z|[+-][0-9:]{5,8})(@.+)");

  private ZonedTimes() {}

  /** Returns the zone of a time, or of a date and time. Null if it has at most an offset. */
  private static @Nullable ZoneId zone(Value value) {
    if (!(value instanceof Value.Text(String text)) || !text.contains("@")) {
      return null;
    }
    int sign = text.indexOf('@');
    boolean isTime = Temporals.read(new Value.Text(text.substring(0, sign))) instanceof OffsetTime;
    try {
      return isTime || Temporals.read(value) != null ? ZoneId.of(text.substring(sign + 1)) : null;
    } catch (DateTimeException _) {
      return null;
    }
  }

  /** Returns a time with only its offset, and other values as they are. */
  static Value withoutZone(Value value) {
    return value instanceof Value.Text(String text)
            && zone(value) != null
            && Temporals.read(value) == null
        ? new Value.Text(text.substring(0, text.indexOf('@')))
        : value;
  }

  /** Gives a date and time the zone of the time from which it is computed. */
  static Value inZoneOf(Value time, Value result) {
    ZoneId zone = zone(time);
    return zone != null && Temporals.read(result) instanceof ZonedDateTime moment
        ? Temporals.write(ZonedDateTime.ofLocal(moment.toLocalDateTime(), zone, moment.getOffset()))
        : result;
  }

  /** Gives a result that is a time the zone of the value from which it is computed. */
  static Value withZoneOf(Value source, Value result) {
    ZoneId zone = zone(source);
    return zone != null
            && result instanceof Value.Text(String text)
            && !text.contains("@")
            && Temporals.read(result) instanceof OffsetTime
        ? new Value.Text(text + "@" + zone)
        : result;
  }

  /** Removes the offset from each time with a zone, also in lists and structures. */
  static Value shown(Value value) {
    if (value instanceof Value.Items(var elements)) {
      return Functions.list(elements.stream().map(ZonedTimes::shown).toArray(Value[]::new));
    }
    if (value instanceof Value.Fields(var fields)) {
      SequencedMap<String, Value> shown = new LinkedHashMap<>(fields);
      shown.replaceAll((_, field) -> shown(field));
      return new Value.Fields(shown);
    }
    if (value instanceof Value.Text(String text) && zone(value) != null) {
      Matcher held = HELD.matcher(text);
      return held.matches() ? new Value.Text(held.group(1) + held.group(2)) : value;
    }
    return value;
  }
}
