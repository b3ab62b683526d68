package io.distric.dsl.read;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises the keys of a table that are dates, but not in the form that {@code date()} gives. */
final class DateKeys {

  private static final Pattern NAME = Pattern.compile("(?i)(?:.*[_ ])?(?:day|holiday|datum)");
  private static final Pattern SERIAL = Pattern.compile("[0-9]{5}");
  private static final Pattern COMPACT = Pattern.compile("(?:19|20)[0-9]{6}");
  private static final Pattern MIDNIGHT =
      Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})[ T]0?0:00(?::00(?:\\.0+)?)?(?:Z|\\+00:00)?");

  private DateKeys() {}

  /** Whether numbers in a key column with this name are probably dates. */
  static boolean isNameOfDates(String column) {
    return DateSerials.isNameOfDates(column) || NAME.matcher(column).matches();
  }

  /**
   * Returns the date of a key that can also be meant as a number or as a time: {@code 46472},
   * {@code 20270326} or {@code 2027-03-26 00:00:00}.
   *
   * @param numbers whether a number can be a date
   */
  static Optional<LocalDate> possibleDate(String key, boolean numbers) {
    try {
      if (numbers && SERIAL.matcher(key).matches()) {
        return DateSerials.date(new BigDecimal(key));
      }
      if (numbers && COMPACT.matcher(key).matches()) {
        return Optional.of(LocalDate.parse(key, DateTimeFormatter.BASIC_ISO_DATE));
      }
      var midnight = MIDNIGHT.matcher(key);
      return midnight.matches()
          ? Optional.of(LocalDate.parse(midnight.group(1)))
          : Optional.empty();
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
