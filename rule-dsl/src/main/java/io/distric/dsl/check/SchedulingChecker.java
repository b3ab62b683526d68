package io.distric.dsl.check;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.SchedulingOptions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

/** Checks the options that decide where and when a task starts. */
record SchedulingChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  private static final String CONCURRENCY_HINT = "write concurrency: { key: input.host, max: 1 }";

  /** Checks one of the {@link Options#SCHEDULING scheduling options}. */
  void check(Expr.Entry option) {
    Expr value = option.value();
    switch (option.key()) {
      case Locality.OPTION -> checkLocality(value);
      case Options.START_TIMEOUT -> checkStartTimeout(value);
      case Options.CONCURRENCY -> checkConcurrency(value);
      default -> checkSingle(option.key(), value);
    }
  }

  /** Warns if a task runs on a computed host, and its undo on any. */
  void checkUndo(Step.Task task, Options defaults) {
    Expr own = task.options().find(Locality.OPTION).orElse(null);
    Step.Undo undo = task.undo().orElseThrow();
    if (own != null
        && Locality.isRequired(own)
        && SchedulingOptions.isComputed(new Expr.Entry(Locality.OPTION, own))
        && undo.options()
            .find(Locality.OPTION)
            .or(() -> defaults.find(Locality.OPTION))
            .isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.WITHOUT_EFFECT,
          own.span(),
          "this option has no effect on the undo '%s', which can run on any worker"
              .formatted(undo.id()),
          "give the undo the same locality, or move it to the defaults of the workflow");
    }
  }

  private void checkLocality(Expr value) {
    if (value instanceof Expr.Call call && Locality.WORDS.contains(call.function())) {
      // There are no functions with these names, so only the arguments are checked.
      call.arguments().forEach(expressions::kind);
    } else {
      expressions.kind(value);
    }
    if (Locality.labelsOf(value).isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.WITHOUT_EFFECT,
          value.span(),
          "the option 'locality' has no effect, because its value is not require(…) or prefer(…)"
              + " with labels",
          "write require(host: input.host); in YAML, {expr: 'require(host: input.host)'}");
    }
  }

  private void checkStartTimeout(Expr value) {
    new TimeOptionChecker(expressions, diagnostics).checkDuration(Options.START_TIMEOUT, value);
    boolean isWrong =
        switch (value) {
          case Expr.Literal(Value.Length(Duration length), _) -> !length.isPositive();
          case Expr.Literal(Value.Text(String text), _) ->
              Times.duration(text).filter(Duration::isPositive).isEmpty();
          case Expr _ -> false;
        };
    if (isWrong) {
      error(value, "start_timeout must be a duration above zero", "write start_timeout: 2m");
    }
  }

  private void checkConcurrency(Expr value) {
    List<Expr.Entry> parts = value instanceof Expr.MapOf map ? map.entries() : List.of();
    if (!parts.stream()
        .map(Expr.Entry::key)
        .sorted()
        .toList()
        .equals(List.of(SchedulingOptions.KEY, SchedulingOptions.MAX))) {
      error(
          value,
          "concurrency must be a map with 'key' and 'max', and nothing else",
          CONCURRENCY_HINT);
      return;
    }
    for (Expr.Entry part : parts) {
      if (part.key().equals(SchedulingOptions.KEY)) {
        checkSingle("the key of concurrency", part.value());
      } else {
        checkMax(part.value());
      }
    }
  }

  private void checkMax(Expr max) {
    Kind kind = expressions.kind(max);
    boolean isWrong =
        max instanceof Expr.Literal(Value.Num(BigDecimal number), _)
            ? number.signum() <= 0 || number.stripTrailingZeros().scale() > 0
            : !kind.isOneOf(Kind.ANY, Kind.NUMBER);
    if (isWrong) {
      error(max, "the max of concurrency must be a whole number from 1", CONCURRENCY_HINT);
    }
  }

  private void checkSingle(String what, Expr value) {
    Kind kind = expressions.kind(value);
    if (kind == Kind.LIST || kind == Kind.MAP) {
      error(
          value,
          "%s needs a single value, but %s is %s"
              .formatted(what, ExpressionPrinter.shown(value), kind.words()),
          "write a text or a number, such as input.customer");
    }
  }

  private void error(Expr value, String message, String hint) {
    diagnostics.error(DiagnosticCode.BAD_VALUE, value.span(), message, hint);
  }
}
