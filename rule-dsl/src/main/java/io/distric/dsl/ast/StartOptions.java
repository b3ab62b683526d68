package io.distric.dsl.ast;

import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of {@code run} that decide when an instance starts. They are among the {@link
 * Options#more other options}, and do not apply to tasks.
 */
public final class StartOptions {

  /** Business key of the instance. */
  public static final String KEY = "key";

  /** Whether a new instance waits, is skipped, or replaces a running one with the same key. */
  public static final String ON_RUNNING = "on_running";

  /** Maximum number of running instances with the same key. */
  public static final String PARALLEL = "parallel";

  /** Time before the start. */
  public static final String DELAY = "delay";

  /** Time of the start. */
  public static final String START_AT = "start_at";

  /** Collects the parameters of several messages for one instance. */
  public static final String BATCH = "batch";

  /** In a batch: the maximum number of items. */
  public static final String MAX = "max";

  /** In a batch: the time without a new item after which it starts. */
  public static final String QUIET = "quiet";

  /** In a batch: the longest time between its first item and its start. */
  public static final String WITHIN = "within";

  /** The input that has the items of a batch. */
  public static final String ITEMS = "items";

  /** Highest value of {@link #MAX}. */
  public static final int ITEMS_MAX = 1000;

  /** Time after a start in which no other instance with the same key starts. */
  public static final String COOLDOWN = "cooldown";

  /** The value of {@link #ON_RUNNING} that moves a delayed start. */
  public static final String POSTPONE = "postpone";

  /** Names of the options, in the order of the documentation. */
  public static final Set<String> NAMES =
      Collections.unmodifiableSet(
          new LinkedHashSet<>(
              OptionWord.of(OptionWord.Place.RUN).stream()
                  .filter(it -> !it.isValidAt(OptionWord.Place.DEFAULTS))
                  .map(OptionWord::word)
                  .toList()));

  private static final Set<String> TIMES = Set.of(START_AT, DELAY, COOLDOWN, QUIET, WITHIN);

  private StartOptions() {}

  /** Returns whether the rule evaluates an option of {@code run} for each message. */
  public static boolean isComputed(String option) {
    return NAMES.contains(option)
        || ComputedTimes.NAMES.contains(option)
        || Options.SCHEDULING.contains(option);
  }

  /** Returns the computed options without whose values a start would avoid its time or limit. */
  public static List<Expr.Entry> required(Options options) {
    boolean limitsKey =
        Stream.of(ON_RUNNING, PARALLEL, COOLDOWN).anyMatch(it -> options.find(it).isPresent());
    return options.more().stream()
        .flatMap(it -> it.key().equals(BATCH) ? timeOfBatch(it.value()).stream() : Stream.of(it))
        .filter(it -> TIMES.contains(it.key()) || (limitsKey && it.key().equals(KEY)))
        .filter(it -> !(it.value() instanceof Expr.Literal))
        .toList();
  }

  /** A batch needs only one of its two times. */
  private static Optional<Expr.Entry> timeOfBatch(Expr batch) {
    List<Expr.Entry> all = batch instanceof Expr.MapOf map ? map.entries() : List.of();
    return all.stream().filter(it -> TIMES.contains(it.key())).reduce(StartOptions::either);
  }

  private static Expr.Entry either(Expr.Entry one, Expr.Entry other) {
    Expr value =
        new Expr.Binary(
            Expr.BinaryOperator.COALESCE, one.value(), other.value(), one.value().span());
    return Stream.of(one, other)
        .filter(it -> it.value() instanceof Expr.Literal)
        .findFirst()
        .orElse(new Expr.Entry(other.key(), value));
  }

  /** Whether a computed batch has a time to wait. */
  public static boolean hasTime(Value batch) {
    return isValue(Paths.field(batch, QUIET)) || isValue(Paths.field(batch, WITHIN));
  }

  /** Whether an option can have a value. */
  public static boolean isValue(Value value) {
    return switch (value) {
      case Value.Missing _, Value.Null _, Value.Items _, Value.Fields _ -> false;
      case Value.Text _, Value.Num _, Value.Bool _, Value.Time _, Value.Length _ -> true;
    };
  }

  /** Reads the value of an option that is a duration. Empty if it is none. */
  public static Optional<Duration> duration(Value value) {
    return switch (value) {
      case Value.Text(String text) -> Times.duration(text);
      case Value.Length(Duration length) -> Optional.of(length);
      default -> Optional.empty();
    };
  }

  /** Reads a text for {@link #START_AT}. Empty if it is no time with an offset. */
  public static OptionalLong epochMillis(String text) {
    try {
      return OptionalLong.of(OffsetDateTime.parse(text).toInstant().toEpochMilli());
    } catch (DateTimeParseException | ArithmeticException _) {
      return OptionalLong.empty();
    }
  }

  /** Returns only the options that apply to tasks. */
  public static Options without(Options options) {
    return options.more().isEmpty()
            || options.more().stream().noneMatch(option -> NAMES.contains(option.key()))
        ? options
        : options.withMore(
            options.more().stream().filter(option -> !NAMES.contains(option.key())).toList());
  }
}
