package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.expression.Scope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Times;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowPeriod;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Checks the settings of a window. {@link FactChecker} checks the names that they read. */
final class WindowChecker {

  private static final int VALUES_MAX = 32;

  private final Configured source;
  private final WindowDefinition window;
  private final DeclaredNames declared;
  private final ItemDiagnostics diagnostics;
  private final ExpressionChecker expressions;

  private WindowChecker(
      Configured source, Model model, DeclaredNames declared, ItemDiagnostics diagnostics) {
    this.source = source;
    this.window = WindowDefinition.of(source, model);
    this.declared = declared;
    this.diagnostics = diagnostics;
    Scope scope = new RuleScope(declared, window.on().flatMap(declared::schema)).ofWindow();
    this.expressions = new ExpressionChecker(scope, diagnostics);
  }

  static void check(
      Configured window, Model model, DeclaredNames declared, ItemDiagnostics diagnostics) {
    WindowChecker checker = new WindowChecker(window, model, declared, diagnostics);
    if (window.name().equals(RuleScope.MESSAGE) || window.name().contains("[")) {
      checker.error(window.span(), "has a name that rules cannot read", "give it another name");
    }
    window.find(SettingWord.ON).ifPresent(checker::checkSchema);
    checker.checkPeriod();
    checker.window.time().ifPresent(checker::checkTime);
    window.find(SettingWord.LATE).ifPresentOrElse(checker::checkLate, checker::demandLate);
    checker.window.keys().forEach(checker::checkKey);
    checker.window.where().ifPresent(checker.expressions::checkCondition);
    checker.checkInputs();
  }

  private void checkSchema(Expr on) {
    if (window.on().flatMap(declared::schema).isEmpty()) {
      String name = window.on().orElseGet(() -> ExpressionPrinter.shown(on));
      diagnostics.error(
          DiagnosticCode.UNKNOWN_SCHEMA,
          on.span(),
          "window '%s' is on schema '%s', which does not exist".formatted(window.name(), name),
          declared.schemaNames().isEmpty()
              ? "declare the schema, or remove 'on'"
              : Suggestion.hint(name, declared.schemaNames()));
    }
  }

  private void checkPeriod() {
    Optional<Expr> over = source.find(SettingWord.OVER);
    if (window.period().isEmpty()) {
      error(
          over.map(Expr::span).orElse(source.span()),
          over.map(it -> "cannot be over " + ExpressionPrinter.shown(it)).orElse("has no length"),
          "write a duration from 1s to %dd, as in 'over 1h', or 'over' with hour, day, week, month or year"
              .formatted(WindowDefinition.LENGTH_MAX.toDays()));
    }
    source.find(SettingWord.ZONE).ifPresent(this::checkZone);
  }

  private void checkZone(Expr zone) {
    String name = WindowDefinition.word(zone).orElseGet(() -> ExpressionPrinter.shown(zone));
    if (window.period().orElse(null) instanceof WindowPeriod.Sliding) {
      error(
          zone.span(),
          "slides, so a time zone has no effect",
          "remove 'zone', or follow the calendar, as in 'over day'");
    } else if (!ZoneId.getAvailableZoneIds().contains(name)) {
      diagnostics.error(
          DiagnosticCode.BAD_ZONE,
          zone.span(),
          "window '%s' has the unknown time zone '%s'".formatted(window.name(), name),
          Suggestion.nearest(name.replace(" ", ""), ZoneId.getAvailableZoneIds())
              .filter(_ -> name.contains("/"))
              .map(it -> "write \"" + it + "\"")
              .orElse("write a name in quotes, such as \"Europe/Berlin\" or \"UTC\""));
    }
  }

  private void checkTime(Expr time) {
    Kind kind = kind(time);
    if (!kind.isOneOf(Kind.ANY, Kind.TIME, Kind.TEMPORAL, Kind.TEXT)
        || time instanceof Expr.Literal) {
      error(
          time.span(),
          "cannot take its time from %s, which is %s"
              .formatted(
                  ExpressionPrinter.shown(time),
                  time instanceof Expr.Literal ? "the same for all messages" : kind.words()),
          kind == Kind.NUMBER
              ? "convert it with from_epoch_seconds(…) or from_epoch_millis(…)"
              : "name a field with a timestamp, without quotes, as in 'time at'");
    }
  }

  /** No default fits: a later message counts at its receipt, and so perhaps for another day. */
  private void demandLate() {
    if (window.time().isEmpty() || diagnostics.errors() > 0) {
      return;
    }
    long hour = Duration.ofHours(1).toMillis();
    long late =
        window.period().orElse(null) instanceof WindowPeriod.Sliding(long length)
            ? Math.min(length, hour)
            : hour;
    diagnostics.warning(
        DiagnosticCode.BAD_WINDOW,
        window.time().get().span(),
        "window '%s' has 'time', but does not say how late a message can be"
            .formatted(window.name()),
        FixHint.CLAUSE.of("late " + Times.spell(Duration.ofMillis(late)))
            + " with the longest delay of a sender; an older message counts at its receipt");
  }

  private void checkLate(Expr late) {
    if (window.time().isEmpty()) {
      error(
          late.span(),
          "has no 'time', so 'late' has no effect",
          "name the field with the time of a message, as in 'time at', or remove 'late'");
    } else if (window.late().isEmpty()) {
      error(
          late.span(),
          "cannot have 'late' " + ExpressionPrinter.shown(late),
          "write a duration from 1s to %dd, as in 'late 6h'"
              .formatted(WindowDefinition.LENGTH_MAX.toDays()));
    } else if (window.period().orElse(null) instanceof WindowPeriod.Sliding(long length)
        && window.late().get().toMillis() > length) {
      String over = Times.spell(Duration.ofMillis(length));
      diagnostics.doubt(
          DiagnosticCode.LATE_BEYOND_WINDOW,
          late.span(),
          "window '%s' accepts times that are %s late, but a message that is %s older than another one of its key sees only itself"
              .formatted(window.name(), ExpressionPrinter.shown(late), over),
          "write late %s, so that older messages count at their receipt".formatted(over));
    }
  }

  private void checkKey(Expr key) {
    Kind kind = kind(key);
    if (kind.isOneOf(Kind.LIST, Kind.MAP, Kind.NULL)) {
      error(
          key.span(),
          "cannot have the key %s, which is %s"
              .formatted(ExpressionPrinter.shown(key), kind.words()),
          "use texts or numbers; separate the fields of a key with commas");
    }
  }

  private void checkInputs() {
    Set<String> labels = new HashSet<>(Set.of(WindowCodec.COUNT));
    for (WindowDefinition.Input input : window.inputs()) {
      if (!labels.add(input.label())) {
        error(
            input.value().span(),
            "already has a value named '" + input.label() + "'",
            "give this one another name");
      }
      checkInput(input);
    }
    if (window.inputs().size() > VALUES_MAX) {
      error(
          source.span(),
          "has %d named values, but %d are allowed".formatted(window.inputs().size(), VALUES_MAX),
          "move some of them to another window");
    }
  }

  private void checkInput(WindowDefinition.Input input) {
    Kind kind = kind(input.value());
    String word = input.aggregate().word();
    String found = ExpressionPrinter.shown(input.value()) + " is " + kind.words();
    if (input.aggregate().isOfTimes()) {
      return;
    }
    boolean extreme = input.aggregate() == Aggregate.MIN || input.aggregate() == Aggregate.MAX;
    if (extreme && kind == Kind.TIME) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          input.value().span(),
          "'%s' takes a computed time only from a function for times, but %s"
              .formatted(word, found),
          "write timestamp(…) around it");
    } else if (input.aggregate().isNumeric() && !kind.isOneOf(Kind.ANY, Kind.NUMBER)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          input.value().span(),
          "'%s' takes numbers, but %s".formatted(word, found),
          kind == Kind.TEXT ? "convert it with number(…)" : "'previous' keeps a value of any type");
    } else if (input.aggregate() == Aggregate.DISTINCT && kind == Kind.MAP) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          input.value().span(),
          "'distinct' compares texts and numbers, but " + found,
          "name its fields, with commas between them");
    }
  }

  private Kind kind(Expr expr) {
    Kind kind = expressions.kind(expr);
    return ExpressionChecker.isAnyElement(expr) ? Kind.LIST : kind;
  }

  private void error(Span span, String fault, String hint) {
    diagnostics.error(
        DiagnosticCode.BAD_WINDOW, span, "window '" + window.name() + "' " + fault, hint);
  }
}
