package io.distric.catalog.runs;

import io.distric.command.KeyLimit;
import io.distric.command.KeyLimit.OnRunning;
import io.distric.command.KeyText;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/** Converts the {@link StartOptions} of a run to fields of the new instance. */
final class StartFields {

  /** Delays are limited to 100 years. */
  private static final Duration DELAY_MAX = Duration.ofDays(36_525);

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
    TaggedFields start = fields.with(Field.BUSINESS_KEY, key).with(Field.KEY_LIMIT, limit(options));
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

  private static long startsAt(Options options, long now) throws InvalidStartException {
    Value delay = value(options, StartOptions.DELAY);
    if (delay instanceof Value.Text(String text)) {
      delay =
          Times.duration(text)
              .<Value>map(Value.Length::new)
              .orElseThrow(() -> invalid("delay", text, "a duration such as 10m"));
    }
    if (delay instanceof Value.Length(Duration length)) {
      return now + (length.compareTo(DELAY_MAX) > 0 ? DELAY_MAX : length).toMillis();
    }
    if (!(delay instanceof Value.Missing)) {
      throw invalid("delay", String.valueOf(KeyText.of(delay)), "a duration such as 10m");
    }
    return switch (value(options, StartOptions.START_AT)) {
      case Value.Missing _ -> now;
      case Value.Time(var time) -> time.toEpochMilli();
      case Value other -> instant(String.valueOf(KeyText.of(other)));
    };
  }

  private static long instant(String text) throws InvalidStartException {
    try {
      return OffsetDateTime.parse(text).toInstant().toEpochMilli();
    } catch (DateTimeParseException | ArithmeticException e) {
      throw invalid("start_at", text, "a time with its offset, such as 2026-01-31T08:00:00+01:00");
    }
  }

  private static InvalidStartException invalid(String option, String found, String expected) {
    return new InvalidStartException(option + " is '" + found + "', but must be " + expected);
  }

  /** Returns an option. The matcher has replaced its expression by the value. */
  private static Value value(Options options, String name) {
    return options.find(name).orElse(null) instanceof Expr.Literal(Value value, _)
        ? value
        : Value.Missing.MISSING;
  }
}
