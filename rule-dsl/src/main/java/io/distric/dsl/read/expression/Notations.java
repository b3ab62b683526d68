package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Schema.Type.Scalar;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads cells in the {@link Column#notation notation} of their column. A notation names no locale,
 * because the data of locales change between versions of the JDK.
 */
public final class Notations {

  /** An example of a number. The groups are the unit before it, both separators, and the unit. */
  private static final Pattern EXAMPLE =
      Pattern.compile(
          "([^0-9#]*)[0-9#]+(?:([.,' _])[0-9#]{3}(?![0-9#]))?(?:\\2[0-9#]{3})?"
              + "(?:(?!\\2)([.,])[0-9#]+)?([^0-9#]*)");

  private static final Pattern DIGITS = Pattern.compile("-?(?!0[0-9])[0-9][0-9.,' _]{0,99}");
  private static final Pattern LOCAL = Pattern.compile(".{10}(?:.[0-9:.]+)?");
  private static final int YEAR_MIN = 1000;
  private static final int YEAR_MAX = 9999;

  /** A pattern is valid if it gives this time back. No two of its fields are equal. */
  private static final ZonedDateTime PROBE = ZonedDateTime.parse("2026-11-25T13:45:07Z");

  private Notations() {}

  /** Returns a hint if the notation of a column is invalid. */
  static Optional<String> fault(Column column) {
    List<String> parts = column.notation();
    if (column.isNumber()) {
      return parts.size() == 1 && isExample(parts.getFirst(), column.type() == Scalar.INT)
          ? Optional.empty()
          : Optional.of(
              "write a number as the file does, as in decimal(\"1.234,56\"),"
                  + " decimal(\"$1,234.56\") or int(\"1 234\")");
    }
    if (column.type() == Scalar.TIMESTAMP) {
      return parts.size() <= 2 && isPattern(parts)
          ? Optional.empty()
          : Optional.of(
              "write a date as in timestamp(\"dd.MM.yyyy\"), and a time with its zone as in"
                  + " timestamp(\"dd.MM.yyyy HH:mm\", \"Europe/Berlin\"); capitals matter");
    }
    if (column.type() == Scalar.BOOLEAN) {
      return parts.size() == 2 && !parts.getFirst().equalsIgnoreCase(parts.getLast())
          ? Optional.empty()
          : Optional.of("name the words for true and false, as in boolean(\"yes\", \"no\")");
    }
    return Optional.of("remove the brackets; only numbers, times and booleans have a notation");
  }

  /** In a decimal, the point of 1.234 could be either separator. */
  private static boolean isExample(String example, boolean whole) {
    Matcher parts = EXAMPLE.matcher(plain(example));
    return parts.matches()
        && (whole
            || parts.group(3) != null
            || !(".".equals(parts.group(2)) || ",".equals(parts.group(2))));
  }

  private static boolean isPattern(List<String> parts) {
    try {
      DateTimeFormatter format = format(parts.getFirst());
      ZonedDateTime probe = PROBE.withZoneSameLocal(zone(parts));
      TemporalAccessor read = format.parse(format.format(probe));
      LocalTime time = read.query(TemporalQueries.localTime());
      boolean hasZone = parts.size() == 2 || read.query(TemporalQueries.zone()) != null;
      return LocalDate.from(read).equals(probe.toLocalDate())
          && (time == null
              ? !read.isSupported(ChronoField.HOUR_OF_AMPM)
                  && !read.isSupported(ChronoField.MINUTE_OF_HOUR)
              : hasZone && time.getMinute() == probe.getMinute());
    } catch (DateTimeException | IllegalArgumentException invalid) {
      return false;
    }
  }

  /** Reads a cell of a column that has a notation; empty if the cell is written otherwise. */
  public static Optional<Value> read(Column column, String cell) {
    List<String> parts = column.notation();
    if (column.isNumber()) {
      return number(plain(cell), plain(parts.getFirst()));
    }
    if (column.type() == Scalar.TIMESTAMP) {
      return time(cell, parts).or(() -> isoTime(cell, parts)).map(Value.Time::new);
    }
    boolean yes = cell.equalsIgnoreCase(parts.getFirst()) || cell.equalsIgnoreCase("true");
    boolean no = cell.equalsIgnoreCase(parts.getLast()) || cell.equalsIgnoreCase("false");
    return yes == no ? Optional.empty() : Optional.of(Value.Bool.of(yes));
  }

  /** Replaces the typographic spaces, apostrophes and minus signs. */
  private static String plain(String text) {
    return text.replace('\u00A0', ' ')
        .replace('\u202F', ' ')
        .replace('\u2009', ' ')
        .replace('\u2019', '\'')
        .replace('\u2212', '-');
  }

  private static Optional<Value> number(String cell, String example) {
    Matcher parts = EXAMPLE.matcher(example);
    boolean percent = cell.endsWith("%");
    if (!parts.matches() || (example.endsWith("%") && !percent)) {
      return Optional.empty();
    }
    String units = Pattern.quote(parts.group(1).strip()) + " *";
    String digits =
        cell.replaceFirst("^(-?)(?:" + units + ")?\\+?", "$1")
            .replaceFirst(" *(?:%|" + Pattern.quote(parts.group(4).strip()) + ")$", "");
    String groups = Objects.requireNonNullElse(parts.group(2), "_");
    String point = Objects.requireNonNullElse(parts.group(3), groups.equals(".") ? "," : ".");
    if (!DIGITS.matcher(digits).matches()
        || digits.startsWith("0" + groups)
        || digits.startsWith("-0" + groups)) {
      return Optional.empty();
    }
    DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(Locale.ROOT);
    symbols.setGroupingSeparator(groups.charAt(0));
    symbols.setDecimalSeparator(point.charAt(0));
    DecimalFormat format = new DecimalFormat("#,##0.#", symbols);
    format.setGroupingUsed(digits.contains(groups));
    format.setParseBigDecimal(true);
    format.setStrict(true);
    return format.parse(digits, new ParsePosition(0)) instanceof BigDecimal number
        ? Optional.of(Arithmetic.number(number.movePointLeft(percent ? 2 : 0)))
        : Optional.empty();
  }

  private static Optional<Instant> time(String cell, List<String> parts) {
    try {
      TemporalAccessor read = format(parts.getFirst()).parse(plain(cell));
      LocalDate date = LocalDate.from(read);
      LocalTime time =
          Objects.requireNonNullElse(read.query(TemporalQueries.localTime()), LocalTime.MIDNIGHT);
      ZoneId zone = Objects.requireNonNullElse(read.query(TemporalQueries.zone()), zone(parts));
      // The pattern yyyy also reads 26, as the year 26.
      return date.getYear() < YEAR_MIN || date.getYear() > YEAR_MAX
          ? Optional.empty()
          : Optional.of(ZonedDateTime.of(date, time, zone).toInstant());
    } catch (DateTimeException | IllegalArgumentException otherNotation) {
      return Optional.empty();
    }
  }

  /** Spreadsheets store dates without a notation, and without a zone. */
  private static Optional<Instant> isoTime(String cell, List<String> parts) {
    return Times.instant(cell)
        .map(
            time ->
                LOCAL.matcher(cell).matches()
                    ? time.atZone(ZoneOffset.UTC).withZoneSameLocal(zone(parts)).toInstant()
                    : time);
  }

  /** Leading zeros are optional, but there is no 31 February. */
  private static DateTimeFormatter format(String pattern) {
    return new DateTimeFormatterBuilder()
        .parseCaseInsensitive()
        .parseLenient()
        .appendPattern(pattern)
        .parseDefaulting(ChronoField.ERA, 1)
        .toFormatter(Locale.US)
        .withResolverStyle(ResolverStyle.STRICT);
  }

  private static ZoneId zone(List<String> parts) {
    return parts.size() == 2 ? ZoneId.of(parts.getLast()) : ZoneOffset.UTC;
  }
}
