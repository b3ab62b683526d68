package io.distric.catalog.runs;

import io.distric.command.Batch;
import io.distric.command.KeyLimit;
import io.distric.command.KeyLimit.OnRunning;
import io.distric.command.KeyText;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the {@link StartOptions} of a run to fields of the new instance. */
final class StartFields {

  /** Delays are limited to 100 years. */
  private static final Duration DELAY_MAX = Duration.ofDays(36_525);

  private static final int ITEMS_DEFAULT = 100;

  private StartFields() {}

  /**
   * Adds the fields.
   *
   * @param fields other fields of the instance
   * @param now time of arrival of the message in milliseconds since the epoch
   */
  static TaggedFields add(TaggedFields fields, Options options, long now)
      throws InvalidStartException {
    if (options.more().isEmpty()) {
      return fields;
    }
    // Without a key of the rule, the limit applies to the key that the workflow declares.
    String key = KeyText.of(value(options, StartOptions.KEY));
    Long cooldown = millis(StartOptions.COOLDOWN, value(options, StartOptions.COOLDOWN));
    TaggedFields start =
        fields
            .with(Field.BUSINESS_KEY, key)
            .with(Field.KEY_LIMIT, limit(options))
            .with(Field.BATCH, batch(options))
            .with(Field.COOLDOWN, cooldown == null ? null : cooldown.toString());
    long startsAt = startsAt(options, now);
    return startsAt > now ? start.with(Field.STARTS_AT, Long.toString(startsAt)) : start;
  }

  /** Returns the {@link KeyLimit} as text; null if the options contain no limit. */
  private static @Nullable String limit(Options options) {
    String onRunning = KeyText.of(value(options, StartOptions.ON_RUNNING));
    Value parallel = value(options, StartOptions.PARALLEL);
    if (onRunning == null && parallel == Value.Missing.MISSING) {
      return null;
    }
    OnRunning action =
        onRunning == null ? OnRunning.WAIT : OnRunning.of(onRunning).orElse(OnRunning.WAIT);
    int limit = parallel instanceof Value.Num(BigDecimal number) ? number.intValue() : 1;
    return new KeyLimit(action, limit).toText();
  }

  /** Returns a {@link Batch} with one item as text; null if the options contain no batch. */
  private static @Nullable String batch(Options options) throws InvalidStartException {
    if (!(value(options, StartOptions.BATCH) instanceof Value.Fields(var batch))) {
      return null;
    }
    Long quiet =
        millis(StartOptions.QUIET, batch.getOrDefault(StartOptions.QUIET, Value.Missing.MISSING));
    Long within =
        millis(StartOptions.WITHIN, batch.getOrDefault(StartOptions.WITHIN, Value.Missing.MISSING));
    int max =
        batch.get(StartOptions.MAX) instanceof Value.Num(BigDecimal number)
            ? Math.clamp(number.intValue(), 1, StartOptions.ITEMS_MAX)
            : ITEMS_DEFAULT;
    // If neither time has a value, the instance starts at once, as for a delay without a value.
    long unlimited = quiet == null && within == null ? 0 : DELAY_MAX.toMillis();
    return new Batch(
            1,
            max,
            Objects.requireNonNullElse(quiet, unlimited),
            Objects.requireNonNullElse(within, unlimited))
        .toText();
  }

  /** Returns a duration in milliseconds, at least 0; null if the option has no value. */
  static @Nullable Long millis(String option, Value value) throws InvalidStartException {
    if (value instanceof Value.Missing || value instanceof Value.Null) {
      return null;
    }
    Duration length =
        StartOptions.duration(value)
            .orElseThrow(
                () -> invalid(option, String.valueOf(KeyText.of(value)), "a duration such as 10m"));
    if (length.isNegative()) {
      return 0L;
    }
    return (length.compareTo(DELAY_MAX) > 0 ? DELAY_MAX : length).toMillis();
  }

  private static long startsAt(Options options, long now) throws InvalidStartException {
    Long delay = millis(StartOptions.DELAY, value(options, StartOptions.DELAY));
    if (delay != null) {
      return now + delay;
    }
    return switch (value(options, StartOptions.START_AT)) {
      case Value.Missing _ -> now;
      case Value.Time(var time) -> time.toEpochMilli();
      case Value other -> instant(String.valueOf(KeyText.of(other)));
    };
  }

  private static long instant(String text) throws InvalidStartException {
    String expected = "a time with its offset, such as 2026-01-31T08:00:00+01:00";
    return StartOptions.epochMillis(text).orElseThrow(() -> invalid("start_at", text, expected));
  }

  private static InvalidStartException invalid(String option, String found, String expected) {
    return new InvalidStartException(option + " is '" + found + "', but must be " + expected);
  }

  /** Returns an option. The matcher has replaced its expression by the value. */
  static Value value(Options options, String name) {
    return options.find(name).orElse(null) instanceof Expr.Literal(Value value, _)
        ? value
        : Value.Missing.MISSING;
  }
}
