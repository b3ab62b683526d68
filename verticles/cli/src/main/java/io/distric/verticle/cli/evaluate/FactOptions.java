package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Model;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.FixedRows;
import io.distric.dsl.window.LiveRows;
import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The times of messages and the rows of live tables, for commands that work without a node. */
final class FactOptions {

  /** Smaller numbers are seconds. As milliseconds, they would be before March 1973. */
  private static final BigDecimal MILLIS_MIN = BigDecimal.valueOf(100_000_000_000L);

  /**
   * A date without separators, perhaps with a time. As a number, it is before 1977 or after 2500.
   */
  private static final Pattern DATE_DIGITS =
      Pattern.compile("(?:19|20)[0-9]{2}(?:0[1-9]|1[0-2])[0-3][0-9](?:[0-9]{4}|[0-9]{6})?");

  private static final Instant TIME_MAX = Instant.parse("9999-12-31T23:59:59Z");

  @Option(
      names = "--time-field",
      paramLabel = "FIELD",
      description =
          "Field with the time of each message, for windows and now(): a timestamp, or seconds or"
              + " milliseconds since 1970. Default: the time of --at, or the stored time for the"
              + " output of 'message export'.")
  private @Nullable String timeField;

  @Option(
      names = "--keep-order",
      description =
          "Count the messages in the order of the file; default: in the order of their times.")
  private boolean keepOrder;

  @Option(
      names = "--rows",
      arity = "2",
      paramLabel = "TABLE FILE",
      hideParamSyntax = true,
      description =
          "Rows of a live table, as CSV, as xlsx or with one JSON object per line. Can be repeated."
              + " Default: live tables are empty.")
  private List<String> rows = new ArrayList<>();

  /** Throws an exception if one of the options is given. */
  void expectNone(String why) throws CliException {
    if (timeField != null || !rows.isEmpty()) {
      throw CliException.usage("--time-field and --rows cannot be used with --message-id: " + why);
    }
  }

  boolean isGiven() {
    return timeField != null || keepOrder || !rows.isEmpty();
  }

  boolean hasRows(String table) {
    return IntStream.range(0, rows.size() / 2).anyMatch(i -> rows.get(2 * i).equals(table));
  }

  boolean hasTimeField() {
    return timeField != null;
  }

  /** Whether {@code --time-field} names a field that an export adds to each message. */
  boolean isTimeOfExport() {
    return "time".equals(timeField) || "received_at".equals(timeField);
  }

  boolean keepsOrder() {
    return keepOrder;
  }

  /** Returns the time of a valid message from its field, in milliseconds since the epoch. */
  long time(byte[] message, int length) throws MalformedMessage {
    return time(String.valueOf(timeField), message, length);
  }

  static long time(String field, byte[] message, int length) throws MalformedMessage {
    Value value = Json.trusted(message, 0, length);
    StringBuilder pointer = new StringBuilder();
    for (String name : field.split("\\.", -1)) {
      value = Paths.field(value, name);
      pointer.append(Json.pointerTo(name));
    }
    BigDecimal millis = millis(value);
    if (millis == null
        || millis.signum() < 0
        || millis.compareTo(BigDecimal.valueOf(TIME_MAX.toEpochMilli())) > 0) {
      throw new MalformedMessage(
          MalformedMessage.Kind.WRONG_TYPE,
          "the field '%s' of --time-field is %s, but must be a time such as 2026-01-15T12:00:00Z"
              .formatted(field, value instanceof Value.Missing ? "missing" : Json.text(value)),
          0,
          pointer.toString());
    }
    return millis.longValue();
  }

  /** Reads the files of {@code --rows}. */
  LiveRows rows(Model model) throws IOException, CliException {
    return new FixedRows(tables(model));
  }

  /** Returns the rows in the files of {@code --rows}, by table and key. */
  Map<String, Value.Fields> tables(Model model) throws IOException, CliException {
    Map<String, Value.Fields> tables = new HashMap<>();
    for (int i = 0; i < rows.size(); i += 2) {
      String table = rows.get(i);
      if (tables.put(table, RowFile.read(model, table, Path.of(rows.get(i + 1)))) != null) {
        throw CliException.usage("--rows names table '" + table + "' twice; use one file for it");
      }
    }
    return tables;
  }

  private static @Nullable BigDecimal millis(Value value) {
    if (value instanceof Value.Num(var number)) {
      if (DATE_DIGITS.matcher(Json.text(value)).matches()) {
        return null;
      }
      return number.compareTo(MILLIS_MIN) < 0 ? number.movePointRight(3) : number;
    }
    Value[] arguments = {value};
    return Builtin.TIMESTAMP.apply(Value.Missing.MISSING, arguments) instanceof Value.Time(var time)
        ? BigDecimal.valueOf(time.toEpochMilli())
        : null;
  }
}
