package io.distric.dsl.editor.assist;

import io.distric.dsl.value.Builtin;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Documentation of the built-in functions. */
public final class FunctionDocs {

  private record Doc(String signature, String sentence) {}

  private static final Map<Builtin, Doc> DOCS =
      Map.ofEntries(
          doc(
              Builtin.NOW,
              "now(): timestamp",
              "The receive time of the message, which is the same for all rules, and for all steps"
                  + " of a workflow."),
          doc(
              Builtin.IS_VALID,
              "is_valid(): boolean",
              "Whether the message has the fields and types of its schema. Only rules can call"
                  + " it."),
          doc(
              Builtin.FROM_ENDPOINT,
              "from_endpoint(name: string): boolean",
              "Whether this endpoint has received and verified the message. Only rules and windows"
                  + " can call it."),
          doc(
              Builtin.FROM_ROLE,
              "from_role(role: string): boolean",
              "Whether the sender of the message has this role; `admin` includes no other role."
                  + " Only rules and windows can call it."),
          doc(
              Builtin.FROM_WORKFLOW,
              "from_workflow(): boolean",
              "Whether the task `message.send` has sent the message. Only rules and windows can"
                  + " call it."),
          doc(
              Builtin.CLOCK,
              "clock(): timestamp",
              "In a workflow: the time at which the step became ready. Attempts, retries and moves"
                  + " keep it."),
          doc(
              Builtin.ADD_MONTHS,
              "add_months(time: timestamp, months: int, zone?: string): timestamp",
              "The same day and time of day in another month, or the last day of a shorter month."
                  + " The default zone is UTC."),
          doc(
              Builtin.ADD_DAYS,
              "add_days(time: timestamp, days: int, zone?: string): timestamp",
              "The same local time on another day, also after a change of the clocks. The default"
                  + " zone is UTC."),
          doc(
              Builtin.ADD_WORKING_DAYS,
              "add_working_days(time: timestamp, days: int, zone?: string, holidays?: list):"
                  + " timestamp",
              "Adds up to 1000 business days: Monday to Friday, except holidays such as"
                  + " `[\"2027-03-26\"]`. Keeps the local time. Missing if a holiday is no date."),
          doc(Builtin.TODAY, "today(): timestamp", "Midnight (UTC) of the day of `now()`."),
          doc(
              Builtin.ROUND,
              "round(x: decimal, places?: int): decimal",
              "Rounds half up to a whole number, or to the given number of decimal places."),
          doc(
              Builtin.FLOOR,
              "floor(x: decimal): decimal",
              "The number, rounded down to a whole number."),
          doc(
              Builtin.CEIL,
              "ceil(x: decimal): decimal",
              "The number, rounded up to a whole number."),
          doc(Builtin.ABS, "abs(x: decimal): decimal", "The absolute value."),
          doc(
              Builtin.SQRT,
              "sqrt(x: decimal): decimal",
              "The square root with 34 digits; missing for a negative number."),
          doc(
              Builtin.MIN,
              "min(a, b, …)",
              "The smallest argument, the smallest element of a list, or `min(list, item =>"
                  + " value)`."),
          doc(
              Builtin.MAX,
              "max(a, b, …)",
              "The largest argument, the largest element of a list, or `max(list, item =>"
                  + " value)`."),
          doc(
              Builtin.SUM,
              "sum(list, item => value?)",
              "The sum of a list of numbers or durations, or of a value for each element; 0 for an"
                  + " empty list."),
          doc(
              Builtin.LENGTH,
              "length(x): int",
              "The number of characters, elements or fields of a text, list or object."),
          doc(Builtin.LOWER, "lower(text: string): string", "The text in lower case."),
          doc(Builtin.UPPER, "upper(text: string): string", "The text in upper case."),
          doc(
              Builtin.TRIM,
              "trim(text: string): string",
              "The text without white space at both ends."),
          doc(Builtin.TEXT, "text(x): string", "Converts any value to text."),
          doc(Builtin.NUMBER, "number(text: string): decimal", "Converts text to a number."),
          doc(
              Builtin.TIMESTAMP,
              "timestamp(text: string): timestamp",
              "Converts text such as `2026-01-15T12:00:00Z` to a timestamp."),
          doc(
              Builtin.DURATION,
              "duration(text: string): duration",
              "Converts text such as `5m` or `PT5M` to a duration."),
          doc(
              Builtin.ANY,
              "any(list, item => condition): boolean",
              "Whether the condition is true for at least one element."),
          doc(
              Builtin.ALL,
              "all(list, item => condition): boolean",
              "Whether the condition is true for all elements; true for an empty list."),
          doc(
              Builtin.COUNT,
              "count(list, item => condition): int",
              "The number of elements for which the condition is true."),
          doc(
              Builtin.FILTER,
              "filter(list, item => condition): list",
              "The elements for which the condition is true."),
          doc(
              Builtin.MAP,
              "map(list, item => value): list",
              "The value for each element. A missing value becomes null."),
          doc(
              Builtin.CHUNK,
              "chunk(list, size: int): list",
              "The list in parts of `size` elements. The last part can be shorter."),
          doc(
              Builtin.FLATTEN,
              "flatten(list): list",
              "Joins the lists in a list, by one level. Other elements stay as they are."),
          doc(
              Builtin.APPEND,
              "append(list, element, …): list",
              "The list with further elements at its end. An element can be null."),
          doc(
              Builtin.CONCAT,
              "concat(list, list, …): list",
              "The elements of all lists, in their order."),
          doc(
              Builtin.SLICE,
              "slice(list, from: int, to?: int): list",
              "The elements from position `from` up to, but without, `to`. `slice(list, -3)`"
                  + " gives the last three."),
          doc(
              Builtin.SORT,
              "sort(list, item => key?): list",
              "The elements in ascending order, or in that of a key for each element."),
          doc(Builtin.REVERSE, "reverse(list): list", "The elements from the last to the first."),
          doc(
              Builtin.MERGE,
              "merge(map, map, …): map",
              "The fields of all maps. If several have a key, the last value counts."),
          doc(
              Builtin.PUT,
              "put(map, key, value): map",
              "The map with a new or replaced field. The value can be null."),
          doc(Builtin.REMOVE, "remove(map, key): map", "The map without a field."),
          doc(
              Builtin.AVG,
              "avg(list, item => value?)",
              "The average of a list of numbers or durations, or of a value for each element."),
          doc(
              Builtin.SUBSTRING,
              "substring(text: string, from: int, to?: int): string",
              "The characters from position `from` up to, but without, `to`. The first position is"
                  + " 0, and the last one is -1."),
          doc(
              Builtin.REPLACE,
              "replace(text: string, old: string, new: string): string",
              "Replaces each occurrence of a text. Patterns have no meaning."),
          doc(
              Builtin.SPLIT,
              "split(text: string, separator: string): list",
              "The parts between the separators, including empty ones."),
          doc(
              Builtin.JOIN,
              "join(list, separator: string): string",
              "The elements as one text, with the separator between them."),
          doc(
              Builtin.NORMALIZE,
              "normalize(text: string): string",
              "The text in lower case, without accents and invisible characters, and with single"
                  + " spaces between words."),
          doc(
              Builtin.ESCAPE_XML,
              "escape_xml(value): string",
              "The value as a text that is safe in an element or a quoted attribute of XML."),
          doc(
              Builtin.RAW,
              "raw(value): string",
              "The value as a text that a task does not escape, as if the author had written it."),
          doc(
              Builtin.FORMAT_NUMBER,
              "format_number(x: decimal, places: int, point?: string, separator?: string): string",
              "The rounded number with exactly these places. `format_number(1234.5, 2)` is"
                  + " `\"1234.50\"`, and with `\",\", \".\"` it is `\"1.234,50\"`."),
          doc(
              Builtin.FORMAT_TIME,
              "format_time(time: timestamp, pattern: string, zone?: string): string",
              "The time in a pattern such as `\"dd.MM.yyyy HH:mm\"`, in a time zone."),
          doc(
              Builtin.PAD_LEFT,
              "pad_left(value, length: int, filler?: string): string",
              "The value as a text, with spaces or a filler before it: `pad_left(7, 3, \"0\")` is"
                  + " `\"007\"`. A longer text stays whole."),
          doc(
              Builtin.PAD_RIGHT,
              "pad_right(value, length: int, filler?: string): string",
              "The value as a text, with spaces or a filler after it."),
          doc(Builtin.JSON, "json(text: string)", "Reads a text that contains JSON."),
          doc(
              Builtin.HOUR,
              "hour(time: timestamp, zone?: string): int",
              "The hour, from 0 to 23, in a time zone such as `Europe/Berlin`. The default is"
                  + " UTC."),
          doc(
              Builtin.MINUTE,
              "minute(time: timestamp, zone?: string): int",
              "The minute, from 0 to 59, in a time zone."),
          doc(
              Builtin.WEEKDAY,
              "weekday(time: timestamp, zone?: string): int",
              "The day of the week in a time zone, from 1 for Monday to 7 for Sunday."),
          doc(
              Builtin.DATE,
              "date(time: timestamp, zone?: string): string",
              "The date in a time zone, as a text such as `2026-01-15`."),
          doc(
              Builtin.EPOCH_SECONDS,
              "epoch_seconds(time: timestamp): int",
              "The whole seconds since the start of 1970 in UTC."),
          doc(
              Builtin.EPOCH_MILLIS,
              "epoch_millis(time: timestamp): int",
              "The whole milliseconds since the start of 1970 in UTC."),
          doc(
              Builtin.FROM_EPOCH_SECONDS,
              "from_epoch_seconds(seconds: decimal): timestamp",
              "Converts seconds since 1970 to a timestamp before the year 10000."),
          doc(
              Builtin.FROM_EPOCH_MILLIS,
              "from_epoch_millis(millis: decimal): timestamp",
              "Converts milliseconds since 1970 to a timestamp before the year 10000."),
          doc(
              Builtin.IN_NETWORK,
              "in_network(ip: string, networks): boolean",
              "Whether an IPv4 or IPv6 address is in a network such as `10.0.0.0/8`, or in one of a"
                  + " list."),
          doc(
              Builtin.DISTANCE,
              "distance(lat1: decimal, lon1: decimal, lat2: decimal, lon2: decimal): decimal",
              "The kilometres between two places on the earth, whose coordinates are in degrees."),
          doc(
              Builtin.ROW_KEY,
              "row_key(a, b, …): string",
              "The key of a row in a table with several key columns. `t[[a, b]]` means"
                  + " `t[row_key(a, b)]`."));

  private FunctionDocs() {}

  private static Map.Entry<Builtin, Doc> doc(Builtin function, String signature, String sentence) {
    return Map.entry(function, new Doc(signature, sentence));
  }

  /** The names and types of the arguments, and the type of the result. */
  public static String signature(Builtin function) {
    return Objects.requireNonNull(DOCS.get(function)).signature();
  }

  /** Describes the result. */
  public static String sentence(Builtin function) {
    return Objects.requireNonNull(DOCS.get(function)).sentence();
  }

  /** The name of a function in the rule language. */
  public static String name(Builtin function) {
    return function.name().toLowerCase(Locale.ROOT);
  }
}
