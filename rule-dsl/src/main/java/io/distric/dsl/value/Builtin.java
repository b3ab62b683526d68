package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import java.math.RoundingMode;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The functions of the language. An argument that is missing, null or of another type makes the
 * result missing.
 */
public enum Builtin {
  NOW(0, 0, (now, _) -> now),

  /** Rules evaluate this call themselves, because it needs the schema of the message. */
  IS_VALID(0, 0, (_, _) -> MISSING),

  TODAY(0, 0, (now, _) -> Functions.day(now)),
  ROUND(
      1,
      2,
      (_, arguments) ->
          Functions.round(arguments[0], arguments.length == 1 ? Num.of(0) : arguments[1])),
  FLOOR(1, 1, (_, arguments) -> Functions.whole(arguments[0], RoundingMode.FLOOR)),
  CEIL(1, 1, (_, arguments) -> Functions.whole(arguments[0], RoundingMode.CEILING)),
  ABS(
      1,
      1,
      (_, arguments) -> arguments[0] instanceof Num(var number) ? new Num(number.abs()) : MISSING),
  SQRT(1, 1, (_, arguments) -> Powers.squareRoot(arguments[0])),
  MIN(1, 255, (_, arguments) -> Functions.extreme(arguments, false)),
  MAX(1, 255, (_, arguments) -> Functions.extreme(arguments, true)),
  SUM(1, 1, (_, arguments) -> Functions.sum(arguments[0])),
  LENGTH(1, 1, (_, arguments) -> Functions.size(arguments[0])),
  LOWER(1, 1, onText(text -> text.toLowerCase(Locale.ROOT))),
  UPPER(1, 1, onText(text -> text.toUpperCase(Locale.ROOT))),
  TRIM(1, 1, onText(String::strip)),
  TEXT(1, 1, (_, arguments) -> Functions.text(arguments[0])),
  NUMBER(1, 1, (_, arguments) -> Functions.number(arguments[0])),
  TIMESTAMP(1, 1, (_, arguments) -> Functions.timestamp(arguments[0])),
  DURATION(1, 1, (_, arguments) -> Functions.duration(arguments[0])),
  ANY(2, 2, (_, _) -> MISSING),
  ALL(2, 2, (_, _) -> MISSING),
  COUNT(2, 2, (_, _) -> MISSING),
  FILTER(2, 2, (_, _) -> MISSING),
  MAP(2, 2, (_, _) -> MISSING),
  AVG(
      1,
      1,
      (_, arguments) ->
          Arithmetic.divide(Functions.sum(arguments[0]), Functions.size(arguments[0]))),
  SUBSTRING(2, 3, (_, arguments) -> TextFunctions.substring(arguments)),
  REPLACE(3, 3, (_, arguments) -> TextFunctions.replace(arguments[0], arguments[1], arguments[2])),
  SPLIT(2, 2, (_, arguments) -> TextFunctions.split(arguments[0], arguments[1])),
  JOIN(2, 2, (_, arguments) -> TextFunctions.join(arguments[0], arguments[1])),
  NORMALIZE(1, 1, (_, arguments) -> TextFunctions.normalize(arguments[0])),
  JSON(1, 1, (_, arguments) -> TextFunctions.json(arguments[0])),
  HOUR(1, 2, inZone(time -> Num.of(time.getHour()))),
  MINUTE(1, 2, inZone(time -> Num.of(time.getMinute()))),
  WEEKDAY(1, 2, inZone(time -> Num.of(time.getDayOfWeek().getValue()))),
  DATE(1, 2, inZone(time -> new Text(time.toLocalDate().toString()))),
  EPOCH_SECONDS(1, 1, (_, arguments) -> TimeFunctions.toEpoch(arguments[0], 0)),
  EPOCH_MILLIS(1, 1, (_, arguments) -> TimeFunctions.toEpoch(arguments[0], 3)),
  FROM_EPOCH_SECONDS(1, 1, (_, arguments) -> TimeFunctions.fromEpoch(arguments[0], 0)),
  FROM_EPOCH_MILLIS(1, 1, (_, arguments) -> TimeFunctions.fromEpoch(arguments[0], 3)),
  IN_NETWORK(2, 2, (_, arguments) -> Truth.value(Network.test(arguments[0], arguments[1]))),
  DISTANCE(4, 4, (_, arguments) -> Coordinates.distance(arguments)),
  ROW_KEY(2, 255, (_, arguments) -> TextFunctions.rowKey(arguments)),

  // Rules evaluate these calls themselves, because they need the sender of the message.
  FROM_ENDPOINT(1, 1, (_, _) -> MISSING),
  FROM_ROLE(1, 1, (_, _) -> MISSING),
  FROM_WORKFLOW(0, 0, (_, _) -> MISSING),
  /** The plan of a workflow replaces this call, because it needs its step. */
  CLOCK(0, 0, (_, _) -> MISSING),
  ADD_MONTHS(2, 3, (_, arguments) -> TimeFunctions.addMonths(arguments)),
  CHUNK(2, 2, (_, arguments) -> Functions.chunk(arguments[0], arguments[1])),
  FLATTEN(1, 1, (_, arguments) -> Functions.flatten(arguments[0])),
  APPEND(2, 255, (_, arguments) -> Functions.append(arguments)),
  CONCAT(2, 255, (_, arguments) -> Functions.concat(arguments)),
  SLICE(2, 3, (_, arguments) -> Functions.slice(arguments)),
  SORT(1, 1, (_, arguments) -> Functions.sort(arguments[0], arguments[0])),
  REVERSE(1, 1, (_, arguments) -> Functions.reverse(arguments[0])),
  MERGE(2, 255, (_, arguments) -> Functions.merge(arguments)),
  PUT(3, 3, (_, arguments) -> Functions.put(arguments[0], arguments[1], arguments[2])),
  REMOVE(2, 2, (_, arguments) -> Functions.remove(arguments[0], arguments[1])),
  ESCAPE_XML(1, 1, (_, arguments) -> TextFunctions.escapeXml(arguments[0])),
  RAW(1, 1, (_, arguments) -> Functions.text(arguments[0])),
  ADD_DAYS(2, 3, (_, arguments) -> TimeFunctions.addDays(arguments)),
  ADD_WORKING_DAYS(2, 4, (_, arguments) -> TimeFunctions.addWorkingDays(arguments)),
  FORMAT_NUMBER(2, 4, (_, arguments) -> TextFunctions.formatNumber(arguments)),
  FORMAT_TIME(2, 3, (_, arguments) -> TimeFunctions.format(arguments)),
  PAD_LEFT(2, 3, (_, arguments) -> TextFunctions.pad(arguments, true)),
  PAD_RIGHT(2, 3, (_, arguments) -> TextFunctions.pad(arguments, false)),
  /** Only the compiler inserts this call, with the name {@link #SETTLE_NAME}. */
  SETTLE(1, 1, (_, arguments) -> Arithmetic.settle(arguments[0]));

  /** A name that no author can write. */
  public static final String SETTLE_NAME = "(settle)";

  /** The functions that authors can call. */
  public static final List<Builtin> WRITTEN =
      Stream.of(values()).filter(it -> it != SETTLE).toList();

  private static final Map<String, Builtin> BY_NAME = new TreeMap<>();

  static {
    BY_NAME.put(SETTLE_NAME, SETTLE);
    for (Builtin builtin : WRITTEN) {
      BY_NAME.put(builtin.name().toLowerCase(Locale.ROOT), builtin);
    }
  }

  private final int argumentsMin;
  private final int argumentsMax;

  @SuppressWarnings("ImmutableEnumChecker") // the functions keep no state
  private final BiFunction<Value, Value[], Value> function;

  Builtin(int argumentsMin, int argumentsMax, BiFunction<Value, Value[], Value> function) {
    this.argumentsMin = argumentsMin;
    this.argumentsMax = argumentsMax;
    this.function = function;
  }

  private static BiFunction<Value, Value[], Value> onText(UnaryOperator<String> change) {
    return (_, arguments) ->
        arguments[0] instanceof Text(var text) ? new Text(change.apply(text)) : MISSING;
  }

  private static BiFunction<Value, Value[], Value> inZone(Function<ZonedDateTime, Value> part) {
    return (_, arguments) -> TimeFunctions.local(arguments, part);
  }

  /** Whether the result depends on the sender of the message. */
  public boolean readsSender() {
    return this == FROM_ENDPOINT || this == FROM_ROLE || this == FROM_WORKFLOW;
  }

  /** The position of the optional time zone among the arguments, or -1. The time is the first. */
  public int zonePosition() {
    return switch (this) {
      case HOUR, MINUTE, WEEKDAY, DATE -> 1;
      case ADD_MONTHS, ADD_DAYS, ADD_WORKING_DAYS, FORMAT_TIME -> 2;
      default -> -1;
    };
  }

  /** Whether the second argument can have the form {@code item => expression}. */
  public boolean takesLambda() {
    return needsLambda()
        || this == SUM
        || this == MIN
        || this == MAX
        || this == AVG
        || this == SORT;
  }

  /**
   * Whether the second argument must have this form. {@link #apply} cannot evaluate such a call.
   */
  public boolean needsLambda() {
    return this == ANY || this == ALL || this == COUNT || this == FILTER || this == MAP;
  }

  public static Optional<Builtin> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  public int argumentsMin() {
    return argumentsMin;
  }

  public int argumentsMax() {
    return argumentsMax;
  }

  /** Calls the function. The result is missing if the number of arguments is wrong. */
  public Value apply(Value now, Value[] arguments) {
    boolean right = arguments.length >= argumentsMin && arguments.length <= argumentsMax;
    return right ? ValueBudget.built(function.apply(now, arguments), arguments) : MISSING;
  }
}
