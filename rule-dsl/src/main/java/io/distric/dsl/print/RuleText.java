package io.distric.dsl.print;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.print.LanguageLines.Part;
import io.distric.dsl.value.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints a rule in the rule language: one clause on each line, in a fixed order. */
final class RuleText {

  private RuleText() {}

  static void print(Rule rule, LanguageLines lines) {
    lines.body(head("rule", rule.id(), rule.title()), () -> clauses(rule, lines));
  }

  /** Prints a keyword, an id and an optional title. */
  static String head(String word, String id, String title) {
    return word
        + " "
        + PrintedNames.id(id)
        + (title.isEmpty() ? "" : " " + TextLiterals.literal(title));
  }

  /**
   * Prints the clauses. {@link LanguageLines#printComment} prints the comments above a clause, or
   * the whole clause if it keeps its original text.
   */
  private static void clauses(Rule rule, LanguageLines lines) {
    lines.printComment("on");
    rule.on().ifPresent(on -> lines.line("on " + PrintedNames.id(on)));
    for (Clause clause : Clause.WITH_DEFAULT) {
      lines.printComment(clause.key());
      if (!clause.isDefault(rule) || lines.hasComment(clause.key())) {
        lines.line(clause.keyword() + " " + ExpressionPrinter.literal(clause.value(rule)));
      }
    }
    lines.printComment("tags");
    if (!rule.tags().isEmpty()) {
      lines.line(
          rule.tags().stream()
              .map(TextLiterals::literal)
              .collect(Collectors.joining(", ", "tags [", "]")));
    }
    for (Expr.Entry let : rule.lets()) {
      lines.printComment("let/" + let.key());
      expression("let " + PrintedNames.id(let.key()) + " =", let.value(), lines);
    }
    lines.printComment("when");
    rule.when().ifPresent(when -> expression("when", when, lines));
    lines.each("except/", rule.excepts(), except -> except(except, lines));
    lines.each("actions/", rule.effects(), effect -> effect(effect, lines));
  }

  /**
   * Prints a condition. If it is longer than 90 characters, new lines can begin with its outermost
   * {@code and} or {@code or}.
   */
  private static void expression(String head, Expr expr, LanguageLines lines) {
    List<Part> operands = new ArrayList<>();
    Expr rest = expr;
    boolean isLong = head.length() + ExpressionPrinter.print(expr).length() > 90;
    while (isLong
        && rest instanceof Expr.Binary(Expr.BinaryOperator operator, Expr left, Expr right, _)
        && expr instanceof Expr.Binary whole
        && operator == whole.operator()
        && (operator == Expr.BinaryOperator.AND || operator == Expr.BinaryOperator.OR)) {
      operands.addFirst(
          Part.of(operator.word() + " " + ExpressionPrinter.above(right, Precedence.of(operator))));
      rest = left;
    }
    String first =
        operands.isEmpty()
            ? ExpressionPrinter.print(rest)
            : ExpressionPrinter.at(rest, Precedence.of(expr));
    operands.addFirst(Part.of(first));
    lines.clause(head, operands);
  }

  /**
   * Prints an exception. Its condition gets parentheses if it would be read as the reason, or as a
   * continuation of the reason.
   */
  private static void except(Rule.Except except, LanguageLines lines) {
    String reason = except.reason();
    String condition = ExpressionPrinter.print(except.when());
    char start = condition.charAt(0);
    boolean unclear =
        reason.isEmpty() ? start == '"' || start == '\'' : start == '-' || start == '[';
    if (unclear) {
      condition = "(" + condition + ")";
    }
    lines.line(
        "except " + (reason.isEmpty() ? "" : TextLiterals.literal(reason) + " ") + condition);
  }

  private static void effect(Effect effect, LanguageLines lines) {
    switch (effect) {
      case Effect.SetField(Expr.Path path, Expr value, _) ->
          lines.line(
              "set " + ExpressionPrinter.path(path) + " = " + ExpressionPrinter.print(value));
      case Effect.RemoveField(Expr.Path path, _) ->
          lines.line("remove " + ExpressionPrinter.path(path));
      case Effect.Run run ->
          lines.clause(
              "run " + PrintedNames.qualified(run.workflow()),
              MapText.entries(run.params()),
              MapText.with(run.options()));
      case Effect.Emit emit ->
          lines.clause("emit " + TextLiterals.literal(emit.topic()), MapText.entries(emit.data()));
      case Effect.Signal signal -> signal(signal, List.of(), lines);
      case Effect.StartingSignal(var signal, var input) ->
          signal(
              signal, List.of("start: " + MapText.map("", MapText.pairs(input)).inline()), lines);
      case Effect.Cancel cancel -> cancel(cancel, lines);
      case Effect.Reply reply ->
          lines.clause("reply", List.of(MapText.map("", MapText.pairs(reply.fields()))));
      case Effect.Add(String score, Expr points, _) ->
          lines.line("add " + PrintedNames.id(score) + " " + ExpressionPrinter.print(points));
      case Effect.Uncount(String window, _) -> lines.line("uncount " + PrintedNames.id(window));
      case Effect.Stop _ -> lines.line("stop");
    }
  }

  /** Returns the options that select instances. */
  static List<String> selection(Optional<Expr> key, List<Expr.Entry> labels) {
    List<String> options = new ArrayList<>();
    key.ifPresent(value -> options.add("key: " + ExpressionPrinter.print(value)));
    if (!labels.isEmpty()) {
      options.add("labels: " + MapText.map("", MapText.pairs(labels)).inline());
    }
    return options;
  }

  private static void signal(Effect.Signal signal, List<String> more, LanguageLines lines) {
    List<String> options = new ArrayList<>(selection(signal.key(), signal.labels()));
    signal.keep().ifPresent(keep -> options.add("keep: " + Times.spell(keep)));
    signal.computedKeep().ifPresent(keep -> options.add("keep: " + ExpressionPrinter.print(keep)));
    if (signal.drop()) {
      options.add("drop: true");
    }
    options.addAll(more);
    lines.clause(
        "signal "
            + PrintedNames.qualified(signal.workflow())
            + "."
            + PrintedNames.key(signal.name()),
        MapText.entries(signal.payload()),
        MapText.with(options));
  }

  private static void cancel(Effect.Cancel cancel, LanguageLines lines) {
    List<String> options = new ArrayList<>(selection(cancel.key(), cancel.labels()));
    if (cancel.drop()) {
      options.add("drop: true");
    }
    lines.clause("cancel " + PrintedNames.qualified(cancel.workflow()), MapText.with(options));
  }
}
