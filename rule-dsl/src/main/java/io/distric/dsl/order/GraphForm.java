package io.distric.dsl.order;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Turns a workflow with {@code steps} into a graph. Each step waits for the entry before it, and
 * each {@link Unnamed} part becomes a switch.
 *
 * <p>Open instances depend on the order and the ids of the resulting steps. So a change of either
 * needs a new engine level.
 */
public final class GraphForm {

  /** Maximum number of code points that an id takes from its condition. */
  private static final int CONDITION_LENGTH_MAX = 80;

  private final Set<String> ids = new HashSet<>();
  private final List<Span> misplaced = new ArrayList<>();
  private int commits;

  private GraphForm() {}

  /** Returns a workflow without any {@link Control}, and with the safe defaults. */
  public static Workflow of(Workflow written) {
    return written.isOrdered()
        ? new GraphForm().graph(written)
        : SafeDefaults.addTo(written, false);
  }

  /** Does the same below engine level 13, where only {@code steps} has the safe defaults. */
  public static Workflow beforeUpgrade(Workflow written) {
    return written.isOrdered() ? of(written) : written;
  }

  /** Returns the position of each {@code continue} that cannot end its block. */
  public static List<Span> misplacedContinues(Workflow written) {
    GraphForm form = new GraphForm();
    var _ = form.graph(written);
    return List.copyOf(form.misplaced);
  }

  private Workflow graph(Workflow written) {
    for (Step step : written.allSteps()) {
      ids.add(step.id());
      if (step instanceof Step.Task task) {
        task.undo().ifPresent(undo -> ids.add(undo.id()));
      }
    }
    List<Step> steps = chain(written.body());
    Optional<Workflow.OnFailure> onFailure =
        written
            .onFailure()
            .map(it -> new Workflow.OnFailure(it.compensate(), chain(it.steps()), it.span()));
    return SafeDefaults.addTo(written.withSteps(steps, onFailure), true);
  }

  private List<Step> chain(List<Step> steps) {
    List<Step> graph = new ArrayList<>();
    var _ = addInOrder(steps, List.of(), graph);
    return graph;
  }

  private List<String> addInOrder(List<Step> steps, List<String> after, List<Step> graph) {
    List<String> ends = after;
    for (Step step : steps) {
      ends = add(step, ends, graph);
    }
    return ends;
  }

  /** Adds an entry to a graph. Returns the ids of the steps for which the next entry waits. */
  private List<String> add(Step step, List<String> after, List<Step> graph) {
    if (!(step instanceof Control control)) {
      return append(StepCopies.of(step, after, this::chain), graph);
    }
    return switch (control) {
      case Control.Sequence sequence -> addInOrder(sequence.steps(), after, graph);
      case Control.Parallel parallel -> addBranches(parallel.branches(), after, graph);
      case Control.If choice -> append(choice(choice, 0, after), graph);
      case Control.OnTimeout handled -> {
        graph.add(StepCopies.ofWait(handled.pause(), after, this::chain, true));
        String wait = handled.pause().id();
        yield append(handler(Unnamed.TIMEOUT, wait, handled.steps(), handled.span()), graph);
      }
      case Control.OnRefusal(var task, var steps, var span) -> {
        graph.add(StepCopies.of(task, after, this::chain));
        yield append(handler(Unnamed.REFUSAL, task.id(), steps, span), graph);
      }
      case Control.Commit(Span span) -> append(commit(after, span), graph);
      case Control.Continue(Span span) -> {
        misplaced.add(span);
        yield after;
      }
    };
  }

  private static List<String> append(Step step, List<Step> graph) {
    graph.add(step);
    return List.of(step.id());
  }

  private List<String> addBranches(List<Step> branches, List<String> after, List<Step> graph) {
    List<String> ends = new ArrayList<>();
    branches.forEach(branch -> ends.addAll(add(branch, after, graph)));
    return ends.isEmpty() ? after : ends.stream().distinct().toList();
  }

  private Step choice(Control.If choice, int position, List<String> after) {
    Control.Branch branch = choice.branches().get(position);
    String id = unique("if " + text(branch.condition()));
    List<Step.Case> cases = Unnamed.IF.cases(chain(branch.steps()));
    List<Step> otherwise =
        position + 1 < choice.branches().size()
            ? List.of(choice(choice, position + 1, List.of()))
            : chain(choice.otherwise());
    return new Step.Switch(
        id, branch.condition(), cases, otherwise, after, Optional.empty(), branch.span());
  }

  /** Returns the switch that runs some steps if a wait or task has failed. */
  private Step handler(Unnamed kind, String owner, List<Step> steps, Span span) {
    Expr status =
        new Expr.Path(List.of(new Expr.Segment.Name(owner), new Expr.Segment.Name("status")), span);
    Expr failed = new Expr.Literal(new Value.Text("failed"), span);
    return new Step.Switch(
        unique((kind == Unnamed.TIMEOUT ? "on timeout of " : "on refusal of ") + owner),
        new Expr.Binary(Expr.BinaryOperator.EQUAL, status, failed, span),
        kind.cases(chain(Continues.removed(steps))),
        List.of(),
        List.of(owner),
        Optional.empty(),
        span);
  }

  /** The id always has a number, because expressions can read a constant named {@code commit}. */
  private Step commit(List<String> after, Span span) {
    commits++;
    String id = unique("commit (" + commits + ")");
    Expr always = new Expr.Literal(Value.Bool.TRUE, span);
    return new Step.Switch(
        id, always, Unnamed.COMMIT.cases(List.of()), List.of(), after, Optional.empty(), span);
  }

  private static String text(Expr condition) {
    // In the stored name of a step, an apostrophe and a space mark the beginning of the id.
    String text = ExpressionPrinter.print(condition).replaceAll("\\s+", " ").replace("' ", "'");
    return text.codePointCount(0, text.length()) <= CONDITION_LENGTH_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, CONDITION_LENGTH_MAX)) + "…";
  }

  private String unique(String text) {
    String id = text;
    for (int number = 2; !ids.add(id); number++) {
      id = text + " (" + number + ")";
    }
    return id;
  }
}
