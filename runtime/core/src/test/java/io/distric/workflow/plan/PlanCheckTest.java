package io.distric.workflow.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.qa.random.Seed;
import io.distric.workflow.FlowSketch;
import io.distric.workflow.TaskSketch;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the checker reports exactly the workflows that the engine cannot run. */
final class PlanCheckTest {

  private static final int RUNS = 300;
  private static final Set<String> CODES =
      Set.of(DiagnosticCode.DUPLICATE_STEP.code(), DiagnosticCode.WORKFLOW_CYCLE.code());

  @Test
  void shouldReportWorkflowsThatCannotRun() {
    // given
    long seed = Seed.get();
    int refused = 0;

    // when, then
    for (int run = 0; run < RUNS; run++) {
      Workflow workflow = workflow(new Random(seed + run));
      List<Diagnostic> reported =
          Checker.check(Model.EMPTY.withWorkflows(List.of(workflow)), Sources.of("f")).stream()
              .filter(diagnostic -> CODES.contains(diagnostic.code()))
              .toList();
      String fault = fault(workflow);
      assertEquals(
          fault.isEmpty(),
          reported.isEmpty(),
          () -> "distric.seed=" + seed + ": " + fault + "\n" + reported + "\n" + workflow);
      refused += fault.isEmpty() ? 0 : 1;
    }
    assertTrue(refused > RUNS / 20 && refused < RUNS * 19 / 20, "refused " + refused);
  }

  private static String fault(Workflow workflow) {
    WorkflowLanguage language = _ -> workflow;
    try {
      PlanBuilder.build(workflow, 1, language, EngineFeature.LEVEL_MAX);
      return "";
    } catch (BadDefinitionException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static Workflow workflow(Random random) {
    FlowSketch flow = FlowSketch.flow("f");
    for (int i = 0; i < 3; i++) {
      flow.step(task(random, "t" + i));
    }
    flow.choice(
        "s",
        TaskSketch.path(name(random) + ".result"),
        List.of(
            FlowSketch.branch(TaskSketch.number(1), sketch(random, "c0"), sketch(random, "c1"))),
        FlowSketch.steps(sketch(random, "c2")));
    flow.onFailure(true, sketch(random, "f0"), sketch(random, "f1"));
    return flow.build();
  }

  private static Step task(Random random, String id) {
    return sketch(random, id).build();
  }

  private static TaskSketch sketch(Random random, String id) {
    TaskSketch task = TaskSketch.task(id);
    if (random.nextInt(3) == 0) {
      task.param("x", TaskSketch.path(name(random) + ".result"));
    }
    if (random.nextInt(6) == 0) {
      task.undo(random.nextInt(3) == 0 ? name(random) : "u" + random.nextInt(20));
    }
    return task;
  }

  private static String name(Random random) {
    List<String> names = List.of("t0", "t1", "t2", "s", "c0", "c1", "c2", "f0", "f1", "input");
    return names.get(random.nextInt(names.size()));
  }
}
