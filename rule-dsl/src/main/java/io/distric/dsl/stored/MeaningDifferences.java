package io.distric.dsl.stored;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.meaning.Counting;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.dmn.DmnFile;
import io.distric.dsl.tree.DeclarationTree;
import io.distric.dsl.tree.NegativeConstants;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says how the results of declarations differ between an earlier meaning and today's. Messages have
 * no fixed types, so it also names a computed key that is never a negative position in practice.
 */
public final class MeaningDifferences {

  private static final int SHOWN_MAX = 5;

  private final NegativeConstants constants;
  private final WorkflowConstants ofWorkflows;

  /** The tables and windows. Their keys are not positions. */
  private final Set<String> keyed = new HashSet<>();

  /** Takes the model that the declarations belong to. */
  public MeaningDifferences(Model model) {
    constants = new NegativeConstants(model.constants());
    ofWorkflows = new WorkflowConstants(model);
    model.tables().forEach(table -> keyed.add(table.name()));
    model.windows().forEach(window -> keyed.add(window.name()));
  }

  /** Returns false if a declaration has the same results with each meaning. */
  public boolean mayDiffer(Object declaration) {
    return isDmn(declaration) || !positions(declaration).isEmpty();
  }

  /** Returns a phrase for each difference of a declaration. */
  public List<String> of(Object declaration, Meaning meaning) {
    Set<String> gained = new LinkedHashSet<>();
    Set<String> lost = new LinkedHashSet<>();
    for (Expr.At at : positions(declaration)) {
      Counting counting = constants.counting(at, Set.of());
      boolean today = counting.isFromEnd(Meaning.CURRENT);
      if (today != counting.isFromEnd(meaning)) {
        (today ? gained : lost).add(ExpressionPrinter.print(at));
      }
    }
    List<String> found = new ArrayList<>();
    phrase(gained, "counts from the end, and is not missing").ifPresent(found::add);
    phrase(lost, "is missing, and does not count from the end").ifPresent(found::add);
    if (declaration instanceof Decision decision && meaning.ignoresDmnEngines()) {
      DmnFile.difference(decision).ifPresent(found::add);
    }
    return List.copyOf(found);
  }

  private static Optional<String> phrase(Set<String> positions, String result) {
    String shown = positions.stream().limit(SHOWN_MAX).collect(Collectors.joining(" or "));
    String more = positions.size() > SHOWN_MAX ? " or others" : "";
    return positions.isEmpty()
        ? Optional.empty()
        : Optional.of("a negative position in " + shown + more + " " + result);
  }

  private static boolean isDmn(Object declaration) {
    return declaration instanceof Decision decision && decision.dmn().isPresent();
  }

  private List<Expr.At> positions(Object declaration) {
    // The constants that a workflow reads have its meaning.
    Object whole =
        declaration instanceof Workflow workflow ? ofWorkflows.bind(workflow) : declaration;
    return DeclarationTree.expressions(whole).stream()
        .flatMap(expr -> SubExpressions.deep(expr).stream())
        .filter(Expr.At.class::isInstance)
        .map(Expr.At.class::cast)
        .filter(this::mayBeNegativePosition)
        .toList();
  }

  private boolean mayBeNegativePosition(Expr.At at) {
    boolean hasKeys =
        (at.target() instanceof Expr.Path path
                && path.segments().size() == 1
                && keyed.contains(path.head()))
            || constants.value(at.target()) instanceof Value.Fields;
    if (hasKeys || at.key() instanceof Expr.Template) {
      return false;
    }
    Value key = constants.value(at.key());
    return key instanceof Value.Missing
        || (key instanceof Value.Num(var number) && number.signum() < 0);
  }
}
