package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.Macros;
import io.distric.dsl.check.expression.Scope;
import io.distric.dsl.check.expression.TimeOptionChecker;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks the options of tasks, such as retry, and warns of options that have no effect. */
public record OptionsChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  /** Prefixes of the task types that only report the error codes of {@link TaskError}. */
  private static final List<String> BUILT_IN = List.of("http.", "notify.");

  /** The options that only some task types have. */
  private static final List<String> OF_TASK_TYPES = List.of(TaskSettings.SIGN, TaskSettings.OK);

  /** The error codes that {@link TaskError} does not have. */
  private static final List<String> OTHER_CODES =
      List.of("http_3xx", "unexpected_status", "not_started", FailIf.BAD_RESULT, FailIf.REFUSED);

  private static final String CONCURRENCY_HINT = "write concurrency: { key: input.host, max: 1 }";

  /**
   * Checks the options of one or several tasks.
   *
   * @param type type of the task; empty if the options apply to several tasks
   * @param at position for diagnostics of options that have no position of their own
   */
  public void check(Options options, String type, Span at) {
    options.affinity().ifPresent(expressions::kind);
    options.idempotencyKey().ifPresent(expressions::kind);
    TimeOptionChecker times = new TimeOptionChecker(expressions, diagnostics);
    // fixed(…) has the same expression twice.
    ComputedTimes.of(options).stream()
        .map(it -> new Expr.Entry(ComputedTimes.word(it.key()), it.value()))
        .distinct()
        .forEach(it -> times.checkDuration(it.key(), it.value()));
    for (Expr.Entry option : ComputedTimes.without(options).more()) {
      if (option.key().equals(FailIf.OPTION)) {
        // It has other names than these expressions, see checkFailIf.
        continue;
      }
      if (OF_TASK_TYPES.contains(option.key())) {
        checkOfType(option, type);
        continue;
      }
      if (option.key().equals(Options.START_TIMEOUT)
          && !type.isEmpty()
          && SchedulingOptions.hasNoStartLimit(options)) {
        continue;
      }
      if (Options.SCHEDULING.contains(option.key())) {
        checkScheduling(option);
        continue;
      }
      if (option.value() instanceof Expr.Call(String word, List<Expr> arguments, _)
          && Locality.WORDS.contains(word)) {
        // There are no functions with these names, so only the arguments are checked.
        arguments.forEach(expressions::kind);
      } else {
        expressions.kind(option.value());
      }
      if (option.key().equals(Options.AT_MOST_ONCE)) {
        checkAtMostOnce(option, options, type);
      } else if (option.key().equals(Isolation.OPTION) || option.key().equals(Isolation.LIMITS)) {
        new IsolationChecker(diagnostics).check(option, options, type);
      } else {
        checkEffect(option);
      }
    }
    options.retry().ifPresent(retry -> retry.on().forEach(code -> checkErrorCode(code, type, at)));
  }

  /** Refuses {@code read_only} at a task that has an undo. */
  public void checkUndoable(Step.Task task) {
    if (task.options().isSet(Options.READ_ONLY)) {
      error(
          task.options().find(Options.READ_ONLY).orElseThrow(),
          "task '%s' has an undo, so it cannot be read_only".formatted(task.id()),
          "remove read_only if the task changes something; otherwise remove the undo");
    }
  }

  private void checkOfType(Expr.Entry option, String type) {
    if (!TaskSettings.reads(type, option.key())) {
      diagnostics.error(
          DiagnosticCode.FOREIGN_OPTION,
          option.value().span(),
          option.key().equals(TaskSettings.OK)
              ? "only notify.webhook and commands have the option 'ok'"
              : "only notify.webhook has the option '%s'".formatted(option.key()),
          option.key().equals(TaskSettings.OK)
              ? "other HTTP tasks have ok among their parameters"
              : "use notify.webhook, or remove this option");
    } else if (option.key().equals(TaskSettings.SIGN)) {
      new SignChecker(expressions, diagnostics).check(option.value());
    } else if (!TaskDescriptions.canBeCommand(type)) {
      expressions.kind(option.value());
    } else if (!(option.value() instanceof Expr.ListOf(List<Expr> codes, _)
        && codes.stream().allMatch(OptionsChecker::isExitCode))) {
      error(
          option.value(),
          "ok must list exit codes from 0 to 255, written as numbers",
          "write ok: [1, 2]");
    }
  }

  private static boolean isExitCode(Expr value) {
    return value instanceof Expr.Literal(Value.Num(BigDecimal code), _)
        && code.signum() >= 0
        && code.stripTrailingZeros().scale() <= 0
        && code.compareTo(BigDecimal.valueOf(TaskSettings.EXIT_CODE_MAX)) <= 0;
  }

  private void checkEffect(Expr.Entry option) {
    switch (option.key()) {
      case Options.EXCLUSIVE -> {
        if (Options.constant(option.value()).isEmpty()) {
          withoutEffect(
              option.value().span(),
              "the option 'exclusive' has no effect, because its value is not true or false",
              "write exclusive: true");
        }
      }
      case Options.REFUSALS -> checkRefusals(option.value());
      case Options.OPTIONAL,
          Options.STRICT_INPUT,
          Options.STRICT_VALUES,
          Options.RETENTION,
          Options.STRICT_EFFECTS,
          Options.READ_ONLY,
          Options.AUTO_RETRY,
          Options.AUTO_UNDO -> {
        // The reader has checked its value.
      }
      default ->
          withoutEffect(
              option.value().span(),
              "the option '" + option.key() + "' has no effect in this release",
              "remove this option");
    }
  }

  private void checkRefusals(Expr value) {
    Predicate<Expr> isAmbiguous =
        it -> Options.AMBIGUOUS_STATUSES.stream().anyMatch(status -> Options.isStatus(it, status));
    if (!(value instanceof Expr.ListOf(List<Expr> listed, _)
        && listed.stream().allMatch(isAmbiguous))) {
      error(
          value,
          "refusals can list only the statuses 404, 405 and 415, written as numbers",
          "write refusals: [404]. Statuses such as 402 and 422 are always refusals");
    }
  }

  /** Warns of {@code refusals} at a task without {@code on refusal}. */
  public void reportUnhandled(Step.Task task) {
    withoutEffect(
        task.options().find(Options.REFUSALS).orElseThrow().span(),
        "'refusals' has no effect, because task '%s' has no 'on refusal'".formatted(task.id()),
        "add on refusal { … } behind the task, or remove this option");
  }

  private void checkAtMostOnce(Expr.Entry option, Options options, String type) {
    Span span = option.value().span();
    if (type.isEmpty() || Options.constant(option.value()).isEmpty()) {
      withoutEffect(
          span,
          "the option 'at_most_once' only works at a task, with the value true or false",
          "write at_most_once: true at each task that needs it");
    } else if (options.isSet(Options.AT_MOST_ONCE) && options.retry().isPresent()) {
      withoutEffect(
          span,
          "'retry' has no effect, because a task with at_most_once is never repeated",
          "remove one of the two options");
    }
  }

  private void withoutEffect(Span span, String message, String hint) {
    diagnostics.warning(DiagnosticCode.WITHOUT_EFFECT, span, message, hint);
  }

  private void checkErrorCode(String code, String type, Span at) {
    boolean builtIn = BUILT_IN.stream().anyMatch(type::startsWith);
    Optional<String> nearest = Suggestion.nearest(code, TaskError.codes());
    if (TaskError.of(code).isEmpty()
        && !OTHER_CODES.contains(code)
        && (builtIn || nearest.isPresent())) {
      diagnostics.warning(
          DiagnosticCode.UNKNOWN_ERROR,
          at,
          "retry.on contains '" + code + "', but no built-in task reports this error code",
          Suggestion.hint(code, TaskError.codes()));
    }
  }

  /** Checks one of the {@link Options#SCHEDULING scheduling options}. */
  private void checkScheduling(Expr.Entry option) {
    Expr value = option.value();
    switch (option.key()) {
      case Locality.OPTION -> checkLocality(value);
      case Options.START_TIMEOUT -> checkStartTimeout(value);
      case Options.CONCURRENCY -> checkConcurrency(value);
      default -> checkSingle(option.key(), value);
    }
  }

  /** Warns if a task runs on a certain host, and its undo may run on any. */
  public void checkUndo(Step.Task task, Options defaults) {
    Expr own = task.options().find(Locality.OPTION).orElse(null);
    Step.Undo undo = task.undo().orElseThrow();
    Expr used = own == null ? defaults.find(Locality.OPTION).orElse(null) : own;
    if (used != null
        && task.type().startsWith("host.")
        && Locality.isRequired(used)
        && Locality.labelsOf(used).stream().noneMatch(it -> it.key().equals("host"))) {
      diagnostics.doubt(
          DiagnosticCode.LOCALITY_IGNORED,
          task.span(),
          "the attempts of '%s' and its undo '%s' can run on different hosts"
              .formatted(task.id(), undo.id()),
          "name one host for both, as in require(host: input.host)");
    } else if (own != null
        && Locality.isRequired(own)
        && Locality.of(own).map(it -> it.labels().containsKey("host")).orElse(true)
        && undo.options()
            .find(Locality.OPTION)
            .or(() -> defaults.find(Locality.OPTION))
            .isEmpty()) {
      diagnostics.doubt(
          DiagnosticCode.OPTION_LOST,
          own.span(),
          "the undo '%s' can run on any worker, unless an agent runs the task and offers the undo"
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

  /**
   * Checks {@code fail_if} of a task, an undo or a connection.
   *
   * @param isReadable selects the names of {@code outer} that the conditions can read
   * @param hint lists these names
   */
  public static void checkFailIf(
      Expr value,
      Scope outer,
      Predicate<String> isReadable,
      String hint,
      ItemDiagnostics diagnostics) {
    FailIfErrors.of(value).forEach(diagnostics::error);
    ExpressionChecker conditions =
        new ExpressionChecker(new ResultScope(outer, isReadable, hint, diagnostics), diagnostics);
    FailIf.of(value).forEach(it -> conditions.checkCondition(it.when()));
  }

  /** Warns if {@code fail_if} asks for a retry of a task that has only one attempt. */
  public void checkRepeatable(Options options, Options defaults) {
    boolean repeats =
        options
            .retry()
            .or(defaults::retry)
            .map(it -> it.attempts() > 1)
            .orElse(defaults.isSet(Options.AUTO_RETRY));
    for (FailIf each : FailIf.of(options)) {
      if (each.retry().orElse(false) && (!repeats || options.isSet(Options.AT_MOST_ONCE))) {
        diagnostics.doubt(
            DiagnosticCode.WITHOUT_EFFECT,
            each.when().span(),
            "retry: true in fail_if has no effect, because the task has only one attempt",
            "give the task retry: { attempts: 3 }, and no at_most_once");
      }
    }
  }

  /** The names in a condition of {@code fail_if}. */
  private record ResultScope(
      Scope outer, Predicate<String> isReadable, String hint, ItemDiagnostics diagnostics)
      implements Scope {
    @Override
    public Kind kind(Expr.Path path) {
      if (isOuter(path)) {
        return outer.kind(path);
      }
      if (!path.head().equals(FailIf.RESULT)) {
        diagnostics.error(
            DiagnosticCode.UNKNOWN_NAME,
            path.span(),
            "fail_if cannot read '" + path.head() + "'",
            hint);
      }
      return Kind.ANY;
    }

    @Override
    public Optional<Schema.Type> type(Expr.Path path) {
      return isOuter(path) ? outer.type(path) : Optional.empty();
    }

    private boolean isOuter(Expr.Path path) {
      return !path.head().equals(FailIf.RESULT) && isReadable.test(path.head());
    }

    @Override
    public Macros macros() {
      return new Macros(List.of());
    }

    @Override
    public String reasonAgainst(String macro) {
      return macro.equals("is_valid") || outer.macros().named(macro).isPresent()
          ? "fail_if cannot call " + macro + "()"
          : outer.reasonAgainst(macro);
    }

    @Override
    public Scope declarations() {
      return this;
    }
  }
}
