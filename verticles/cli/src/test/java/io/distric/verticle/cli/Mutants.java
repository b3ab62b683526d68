package io.distric.verticle.cli;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.Lexeme;
import io.distric.dsl.read.Lexemes;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Changes one name, literal or type of a catalog, as a slip of its author would. */
final class Mutants {

  /**
   * A changed catalog.
   *
   * @param change the old and the new text
   * @param excuse why no checker can see the change; empty if it must get a diagnostic
   */
  record Mutant(String text, String change, String excuse) {}

  static final String OTHER_TYPE = "another declared type, with which all expressions still work";

  private static final Map<String, String> OTHER_TYPES =
      Map.of(
          "string",
          "int",
          "int",
          "string",
          "decimal",
          "string",
          "boolean",
          "string",
          "timestamp",
          "int",
          "duration",
          "int");

  private final String text;
  private final List<Mutant> all = new ArrayList<>();

  private Mutants(String text) {
    this.text = text;
  }

  /** Returns the mutants of a text in the rule language, from which the model was read. */
  static List<Mutant> of(String text, Model model) {
    Mutants mutants = new Mutants(text);
    for (Rule rule : model.rules()) {
      SubExpressions.of(rule, _ -> true)
          .forEach(expr -> mutants.visit(expr, new KnownNames(model, rule)));
    }
    for (Workflow workflow : model.workflows()) {
      Stream.concat(
              workflow.allSteps().stream().flatMap(Mutants::expressions), values(workflow.output()))
          .forEach(expr -> mutants.visit(expr, new KnownNames(model, workflow)));
    }
    mutants.changeTypes();
    return mutants.all;
  }

  private static Stream<Expr> expressions(Step step) {
    Stream<Expr> own =
        switch (step) {
          case Step.Task task ->
              Stream.concat(
                  values(task.params()), task.undo().stream().flatMap(it -> values(it.params())));
          case Step.Switch choice -> Stream.of(choice.on());
          case Step.Foreach loop -> Stream.of(loop.in());
          case Step.Repeat loop -> Stream.of(loop.until());
          case Step.Wait pause ->
              Stream.concat(pause.length().stream(), pause.answer().where().stream());
          case Step.Fail failure -> failure.message().stream();
          case Step.Child child -> values(child.params());
          case Step.Detached start -> values(start.params());
          case Control.If choice -> choice.branches().stream().map(Control.Branch::condition);
          case Control _ -> Stream.empty();
          case Step.Finish end -> values(end.output());
        };
    return Stream.concat(step.condition().stream(), own);
  }

  private static Stream<Expr> values(List<Expr.Entry> entries) {
    return entries.stream().map(Expr.Entry::value);
  }

  private void visit(Expr expr, KnownNames names) {
    if (expr instanceof Expr.Path path) {
      changeNames(path, names);
    } else if (expr instanceof Expr.Binary(var operator, var left, Expr.Literal literal, _)
        && operator.isTest()) {
      Value other = literal.value() instanceof Value.Num ? new Value.Text("many") : Value.Num.of(7);
      boolean typed = left instanceof Expr.Path path && names.hasType(path);
      replace(
          literal,
          new Expr.Literal(other, literal.span()),
          typed ? "" : "a literal that is compared with a value without a declared type");
    }
    SubExpressions.of(expr).forEach(part -> visit(part, names));
  }

  private void changeNames(Expr.Path path, KnownNames names) {
    for (int i = 0; i < path.segments().size(); i++) {
      if (path.segments().get(i) instanceof Expr.Segment.Name(var name)) {
        List<Expr.Segment> changed = new ArrayList<>(path.segments());
        changed.set(i, new Expr.Segment.Name(name + "q"));
        replace(path, new Expr.Path(changed, path.span()), names.excuse(path, i));
      }
    }
  }

  private void replace(Expr old, Expr other, String excuse) {
    String written = ExpressionPrinter.print(old);
    int start = 0;
    for (int line = 1; line < old.span().line(); line++) {
      start = text.indexOf('\n', start) + 1;
    }
    start = text.offsetByCodePoints(start, Math.max(0, old.span().column() - 1));
    if (text.startsWith(written, start)) {
      add(start, written, ExpressionPrinter.print(other), excuse);
    }
  }

  private void changeTypes() {
    List<Lexeme> lexemes = Lexemes.of(text);
    for (int i = 1; i + 1 < lexemes.size(); i++) {
      Lexeme word = lexemes.get(i);
      String other = OTHER_TYPES.get(word.text());
      if (other != null && lexemes.get(i - 1).is(":") && !lexemes.get(i + 1).is("(")) {
        add(word.start(), word.text(), other, OTHER_TYPE);
      }
    }
  }

  private void add(int start, String old, String other, String excuse) {
    String changed = text.substring(0, start) + other + text.substring(start + old.length());
    all.add(new Mutant(changed, old + " -> " + other, excuse));
  }
}
