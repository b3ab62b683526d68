package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/** Checks the options of {@code run} that decide when an instance starts. */
record StartOptionsChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  private static final List<String> ON_RUNNING = OptionWord.ON_RUNNING.texts();
  private static final List<String> BATCH_KEYS =
      List.copyOf(OptionWord.words(OptionWord.Place.BATCH));
  private static final BigDecimal COUNT_MAX = BigDecimal.valueOf(1000);

  /**
   * Checks the options.
   *
   * @param declaresKey whether the workflow declares a business key
   */
  void check(Options options, boolean declaresKey) {
    Optional<Expr> key = options.find(StartOptions.KEY);
    Optional<Expr> onRunning = options.find(StartOptions.ON_RUNNING);
    Optional<Expr> parallel = options.find(StartOptions.PARALLEL);
    Optional<Expr> delay = options.find(StartOptions.DELAY);
    Optional<Expr> startAt = options.find(StartOptions.START_AT);
    key.ifPresent(
        value -> expect(value, "key", "a text or number such as order.id", Kind.TEXT, Kind.NUMBER));
    onRunning.ifPresent(this::checkOnRunning);
    parallel.ifPresent(value -> checkCount(value, "parallel", 1));
    delay.ifPresent(value -> checkDuration(value, "delay"));
    startAt.ifPresent(this::checkStartAt);
    if (key.isEmpty() && !declaresKey) {
      onRunning.or(() -> parallel).ifPresent(this::missingKey);
    }
    if (delay.isPresent() && startAt.isPresent()) {
      wrong(startAt.get(), "a run cannot have both delay and start_at", "remove one of them");
    }
    options.find(StartOptions.BATCH).ifPresent(value -> checkBatch(value, options));
    options
        .find(StartOptions.COOLDOWN)
        .ifPresent(value -> checkCooldown(value, options, key.isPresent() || declaresKey));
    if (onRunning(options).equals(StartOptions.POSTPONE) && delay.isEmpty() && startAt.isEmpty()) {
      wrong(
          onRunning.orElseThrow(),
          "\"postpone\" moves a delayed start, but this run has no delay",
          "add delay: 5m, or start_at");
    }
  }

  /** Returns the word of the option; empty if there is none. */
  private static String onRunning(Options options) {
    return options.find(StartOptions.ON_RUNNING).orElse(null)
            instanceof Expr.Literal(Value.Text(String text), _)
        ? text
        : "";
  }

  private void checkBatch(Expr value, Options options) {
    if (!(value instanceof Expr.MapOf batch)) {
      wrong(value, "batch must be a map", "write batch: { max: 100, quiet: 5m, within: 1h }");
      return;
    }
    batch.entries().forEach(this::checkBatchEntry);
    if (batch.entries().stream().allMatch(entry -> entry.key().equals(StartOptions.MAX))) {
      wrong(
          value,
          "this batch has no time limit, so its items could wait for ever",
          "add quiet: 5m, or within: 1h");
    }
    // The key that a workflow declares reads its input, which is complete only at the start.
    if (options.find(StartOptions.KEY).isEmpty()) {
      wrong(
          value,
          "a batch collects the messages with the same key, but this run has no key",
          "add a key, as in key: customer; or key: \"all\" for all messages");
    }
    String onRunning = onRunning(options);
    if (ON_RUNNING.contains(onRunning) && !onRunning.equals("wait")) {
      wrong(
          value,
          "a batch cannot have on_running: \"" + onRunning + "\", which would lose items",
          "write on_running: \"wait\", or remove it");
    }
    for (String other : List.of(StartOptions.DELAY, StartOptions.START_AT, StartOptions.COOLDOWN)) {
      options
          .find(other)
          .ifPresent(
              it ->
                  wrong(
                      it,
                      "a run cannot have both batch and " + other,
                      FixHint.REMOVE.of("; quiet and within decide when a batch starts")));
    }
  }

  private void checkBatchEntry(Expr.Entry entry) {
    switch (entry.key()) {
      case StartOptions.MAX -> checkCount(entry.value(), entry.key(), 100);
      case StartOptions.QUIET, StartOptions.WITHIN -> checkLength(entry.value(), entry.key());
      default ->
          wrong(
              entry.value(),
              "batch has no key '" + entry.key() + "'",
              Suggestion.hint(entry.key(), BATCH_KEYS));
    }
  }

  private void checkCooldown(Expr value, Options options, boolean hasKey) {
    checkLength(value, StartOptions.COOLDOWN);
    if (!hasKey) {
      wrong(
          value,
          "cooldown applies to starts with the same key, but there is no key",
          "add a key, as in key: host; or key: \"all\" for all messages");
    }
    if (onRunning(options).equals(StartOptions.POSTPONE)) {
      wrong(
          value,
          "a run cannot have both cooldown and on_running: \"postpone\"",
          "remove one of them");
    }
  }

  /** Checks a duration that must be above zero. */
  private void checkLength(Expr value, String option) {
    checkDuration(value, option);
    Optional<Duration> length =
        switch (value) {
          case Expr.Literal(Value.Length(Duration constant), _) -> Optional.of(constant);
          case Expr.Literal(Value.Text(String text), _) -> Times.setting(text);
          default -> Optional.empty();
        };
    if (length.filter(it -> !it.isPositive()).isPresent()) {
      wrong(value, option + " must be longer than 0", "write " + option + ": 10m");
    }
  }

  private void checkOnRunning(Expr value) {
    String word = value instanceof Expr.Literal(Value.Text(String text), _) ? text : "";
    if (!ON_RUNNING.contains(word)) {
      wrong(
          value,
          "on_running must be \"wait\", \"skip\", \"replace\" or \"postpone\"",
          Suggestion.nearest(word, ON_RUNNING)
              .map(near -> FixHint.MEANT.of("\"" + near + "\""))
              .orElse("write on_running: \"wait\""));
    }
  }

  private void checkCount(Expr value, String option, int example) {
    boolean valid =
        value instanceof Expr.Literal(Value.Num(BigDecimal number), _)
            && number.signum() > 0
            && number.compareTo(COUNT_MAX) <= 0
            && number.stripTrailingZeros().scale() <= 0;
    if (!valid) {
      wrong(
          value,
          option + " must be a whole number from 1 to 1000",
          "write " + option + ": " + example);
    }
  }

  private void checkDuration(Expr value, String option) {
    // YAML has durations as texts.
    if (value instanceof Expr.Literal(Value.Text(String text), _)
        && Times.setting(text).isEmpty()) {
      wrong(value, "'" + text + "' is not a duration", "write " + option + ": 10m");
    }
    expect(value, option, "a duration such as 10m", Kind.DURATION, Kind.TEXT);
  }

  private void checkStartAt(Expr value) {
    if (value instanceof Expr.Literal(Value.Text(String text), _) && !hasOffset(text)) {
      wrong(
          value,
          "start_at is '" + text + "', but must be a date and time with an offset",
          "write \"2026-01-31T08:00:00+01:00\", or \"2026-01-31T08:00:00Z\" for UTC");
    }
    expect(value, "start_at", "a time such as order.pickup_at", Kind.TIME, Kind.TEXT);
  }

  private static boolean hasOffset(String text) {
    try {
      return OffsetDateTime.parse(text).getYear() > 0;
    } catch (DateTimeParseException e) {
      return false;
    }
  }

  private void expect(Expr value, String option, String expected, Kind... kinds) {
    Kind kind = expressions.kind(value);
    if (kind != Kind.ANY && kind != Kind.TEMPORAL && !kind.isOneOf(kinds)) {
      wrong(value, option + " cannot be " + kind.words(), "use " + expected);
    }
  }

  private void missingKey(Expr value) {
    wrong(
        value,
        "on_running and parallel apply to instances with the same key, but there is no key",
        "add a key, as in key: order.id");
  }

  private void wrong(Expr value, String message, String hint) {
    diagnostics.error(DiagnosticCode.BAD_VALUE, value.span(), message, hint);
  }
}
