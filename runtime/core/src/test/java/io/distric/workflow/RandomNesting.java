package io.distric.workflow;

import static io.distric.workflow.TaskSketch.equal;
import static io.distric.workflow.TaskSketch.number;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Generates random workflows with loops, waits, child workflows and optional steps. Each wait ends
 * after some time, so that each workflow ends.
 */
public final class RandomNesting {

  /** Name of the signal for which steps wait. */
  public static final String SIGNAL = "go";

  /** Name of the signal after which the steps of a block are undone. */
  public static final String UNDO = "undo";

  private final Random random;
  private final boolean blocks;
  private final List<String> children;
  private int names;

  /** Steps after a failure start no child workflows, because their tasks are not undone. */
  private boolean afterFailure;

  private RandomNesting(Random random, List<String> children, int names, boolean blocks) {
    this.blocks = blocks;
    this.random = random;
    this.children = children;
    this.names = names;
  }

  /**
   * Returns workflows that start each other: each can start those after it.
   *
   * @param count number of workflows, which are called {@code flow-0} and so on
   */
  public static FlowSketch[] flows(Random random, int count) {
    return flows(random, count, false);
  }

  /** Returns workflows that can also have waits with {@code while}, see {@link BlockEffects}. */
  public static FlowSketch[] flows(Random random, int count, boolean blocks) {
    FlowSketch[] flows = new FlowSketch[count];
    List<String> later = new ArrayList<>();
    for (int i = count - 1; i >= 0; i--) {
      String id = "flow-" + i;
      flows[i] = new RandomNesting(random, List.copyOf(later), 1000 * i, blocks).flow(id);
      later.add(id);
    }
    return flows;
  }

  private FlowSketch flow(String id) {
    FlowSketch flow = FlowSketch.flow(id);
    List<Step> steps = steps(blocks ? 3 : 2, 1 + random.nextInt(blocks ? 3 : 5));
    steps.forEach(flow::step);
    flow.output("n", path(steps.getLast().id() + ".result.n"));
    if (random.nextInt(4) > 0) {
      boolean compensate = random.nextInt(blocks ? 2 : 4) > 0;
      afterFailure = true;
      flow.onFailure(compensate, random.nextBoolean() ? List.of() : steps(1, 1));
    }
    if (random.nextInt(4) == 0) {
      flow.deadline(1 + random.nextInt(10_000));
    }
    return flow;
  }

  private List<Step> steps(int depth, int count) {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      List<String> after =
          steps.stream().map(Step::id).filter(_ -> random.nextInt(3) == 0).toList();
      if (blocks && depth > 0 && random.nextInt(3) == 0) {
        steps.addAll(block(depth - 1, after));
      } else {
        steps.add(depth > 0 && random.nextBoolean() ? nested(depth - 1, after) : newTask(after));
      }
    }
    return steps;
  }

  /** Returns a wait with steps, and a task that shows its signal. */
  private List<Step> block(int depth, List<String> after) {
    String id = "s" + names++;
    Step.Block block =
        new Step.Block(steps(depth, 1 + random.nextInt(3)), List.of(UNDO), random.nextInt(4) == 0);
    Step wait =
        new Step.Wait(
            id,
            Optional.of(UNDO),
            Optional.empty(),
            Optional.of(Duration.ofMillis(random.nextInt(8000))),
            after,
            random.nextInt(6) > 0,
            Optional.empty(),
            new Step.Answer(
                List.of(SIGNAL),
                Optional.empty(),
                List.of(),
                List.of(),
                false,
                false,
                Optional.empty()),
            Step.Limit.NONE,
            Optional.of(block),
            Span.NONE);
    return List.of(wait, task("w" + id).after(id).param("signal", path(id + ".signal")).build());
  }

  private Step newTask(List<String> after) {
    TaskSketch task = task("t" + names++).after(after.toArray(new String[0]));
    task.param("n", path("input.n")).timeout(100 + random.nextInt(5000));
    if (random.nextBoolean()) {
      task.undo("u" + (names - 1));
    }
    if (random.nextInt(3) == 0) {
      task.retry(1 + random.nextInt(3), random.nextInt(500), 0);
    }
    if (random.nextInt(6) == 0) {
      task.atMostOnce();
    }
    return (random.nextInt(5) == 0 ? task.optional() : task).build();
  }

  private Step nested(int depth, List<String> after) {
    String id = "s" + names++;
    boolean optional = random.nextInt(3) == 0;
    return switch (random.nextInt(children.isEmpty() || afterFailure ? 4 : 5)) {
      case 0 ->
          new Step.Foreach(
              id,
              "e" + id,
              list(),
              Optional.of(1 + random.nextInt(4)),
              Optional.empty(),
              steps(depth, 1 + random.nextInt(3)),
              after,
              optional,
              Optional.empty(),
              Span.NONE);
      case 1 -> {
        List<Step> body = steps(depth, 1 + random.nextInt(3));
        Expr until = equal(path(body.getFirst().id() + ".result.n"), number(1));
        Duration every = Duration.ofMillis(random.nextInt(500));
        yield new Step.Repeat(
            id,
            until,
            Optional.of(every),
            Optional.empty(),
            1 + random.nextInt(4),
            List.of(),
            Optional.empty(),
            body,
            after,
            optional,
            Optional.empty(),
            Span.NONE);
      }
      case 2 -> pause(id, after, optional);
      case 3 ->
          new Step.Switch(
              id,
              path("input.n"),
              List.of(new Step.Case(List.of(number(1)), steps(depth, 1))),
              steps(depth, random.nextInt(2)),
              after,
              Optional.empty(),
              Span.NONE);
      default -> {
        String child = children.get(random.nextInt(children.size()));
        List<Expr.Entry> input = List.of(new Expr.Entry("n", number(random.nextInt(3))));
        yield new Step.Child(id, child, input, after, Optional.empty(), optional, Span.NONE);
      }
    };
  }

  /** Returns the list of a {@code foreach}. Sometimes it is missing, so that the step fails. */
  private Expr list() {
    if (random.nextInt(10) == 0) {
      return path("input.none");
    }
    List<Expr> elements = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      elements.add(number(i));
    }
    return new Expr.ListOf(elements, Span.NONE);
  }

  private Step pause(String id, List<String> after, boolean optional) {
    Duration time = Duration.ofMillis(random.nextInt(3000));
    boolean signal = random.nextBoolean();
    return new Step.Wait(
        id,
        signal ? Optional.of(SIGNAL) : Optional.empty(),
        signal
            ? Optional.empty()
            : Optional.of(new Expr.Literal(new Value.Length(time), Span.NONE)),
        signal ? Optional.of(time) : Optional.empty(),
        after,
        optional,
        Optional.empty(),
        Step.Answer.ANY,
        Step.Limit.NONE,
        Optional.empty(),
        Span.NONE);
  }
}
