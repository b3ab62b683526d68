package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Suggests {@code carry} for each value that a loop passes on with {@code LOOP.result… ??}. */
public record CarryLint(Workflow workflow, Findings findings) {

  private static final Pattern USABLE_NAME =
      Pattern.compile("(?!(round|result|status|error)$)[A-Za-z_]\\w*");
  private static final Expr.Segment RESULT = new Expr.Segment.Name("result");

  public void check() {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Repeat loop) {
        check(loop);
      }
    }
  }

  private void check(Step.Repeat loop) {
    Set<String> ofRound =
        Step.all(List.of(loop)).stream().map(Step::id).collect(Collectors.toSet());
    Set<String> names = new HashSet<>();
    loop.values().forEach(carry -> names.add(carry.name()));
    Set<List<Expr.Segment>> reported = new HashSet<>();
    for (Expr part : parts(loop)) {
      if (part instanceof Expr.Binary(var operator, Expr.Path read, Expr first, _)
          && operator == Expr.BinaryOperator.COALESCE
          && read.segments().size() > 2
          && read.head().equals(loop.id())
          && read.segments().get(1).equals(RESULT)
          && read.segments().get(2) instanceof Expr.Segment.Name
          && ReadPaths.of(first).stream().noneMatch(it -> ofRound.contains(it.head()))
          && reported.add(read.segments())) {
        suggest(loop, read, first, freeName(read, names));
      }
    }
  }

  private static List<Expr> parts(Step.Repeat loop) {
    return Step.all(loop.steps()).stream()
        .flatMap(it -> Stream.concat(it.condition().stream(), WorkflowConstants.expressions(it)))
        .flatMap(it -> SubExpressions.deep(it).stream())
        .toList();
  }

  /** Chooses the name of a carry, and adds it to the names that are taken. */
  private static String freeName(Expr.Path read, Set<String> taken) {
    String wanted =
        read.segments().getLast() instanceof Expr.Segment.Name(String last)
                && USABLE_NAME.matcher(last).matches()
            ? last
            : "kept";
    String name = wanted;
    for (int number = 2; !taken.add(name); number++) {
      name = wanted + number;
    }
    return name;
  }

  private void suggest(Step.Repeat loop, Expr.Path read, Expr first, String name) {
    List<Expr.Segment> next = new ArrayList<>(read.segments().subList(2, read.segments().size()));
    next.add(1, RESULT);
    Expr.Path carried =
        new Expr.Path(List.of(read.segments().getFirst(), new Expr.Segment.Name(name)), Span.NONE);
    findings.add(
        DeclarationKind.WORKFLOW,
        workflow.id(),
        DiagnosticCode.CARRY_SUGGESTED,
        Severity.WARNING,
        read.span(),
        "if %s is lost, '%s' starts again from %s"
            .formatted(ExpressionPrinter.shown(read), loop.id(), ExpressionPrinter.shown(first)),
        "begin the loop with carry %s: %s then %s, and read %s; if a round may lack the value, add ?? %4$s"
            .formatted(
                name,
                ExpressionPrinter.print(first),
                ExpressionPrinter.print(new Expr.Path(next, Span.NONE)),
                ExpressionPrinter.print(carried)));
  }
}
