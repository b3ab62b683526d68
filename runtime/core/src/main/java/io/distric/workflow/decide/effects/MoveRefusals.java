package io.distric.workflow.decide.effects;

import io.distric.dsl.ast.Options;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Words the refusals of a move that would repeat or lose the effect of a task that has started. */
public final class MoveRefusals {

  /** The task type that only reads, and so can be repeated with any input. */
  public static final String READ = "http.get";

  public static final String LOST_COMMIT =
      "it has passed a 'commit' which is missing in that version; keep the 'commit' behind the same"
          + " steps";

  private MoveRefusals() {}

  /** Returns whether a move may change the request of a task while its outcome is unknown. */
  public static boolean onlyReads(PlanNode.RunTask task) {
    return task.type().equals(READ) || task.options().isSet(Options.READ_ONLY);
  }

  public static String unknownEffectMessage(InstanceDraft instance, PlanNode node) {
    return step(instance, node.id())
        + " may have had its effect, and has other parameters in that version; check its"
        + " effect, then keep its parameters or give it the option idempotency_key";
  }

  /** Returns why a nested instance that has ended does not fit the plan of a header, or null. */
  public static @Nullable String missingStep(StoppedRun run, InstanceHeader header) {
    List<String> names =
        Arrays.stream(header.plan.nodes).map(node -> StoppedRun.name(header.plan, node)).toList();
    for (StoppedRun.Step step : run.steps()) {
      TaskState task = step.task();
      if (task != null && hasStarted(step, task) && !names.contains(step.name())) {
        if (step.isCommit()) {
          return LOST_COMMIT;
        }
        return "step '"
            + step.id()
            + "'"
            + inside(header)
            + " has started, but does not exist with the same type in that version";
      }
    }
    return null;
  }

  private static boolean hasStarted(StoppedRun.Step step, TaskState task) {
    boolean unused = task.stage() == Stage.CANCELLED || task.stage() == Stage.SKIPPED;
    return !step.isUnnamedChoice()
        && !step.isIn(Part.ON_FAILURE)
        && !(unused && task.startedAt() == 0);
  }

  private static String inside(InstanceHeader header) {
    return header.nesting == null ? "" : " in '" + header.nesting.step() + "'";
  }

  static String step(InstanceDraft instance, String id) {
    return "step '" + id + "'" + inside(instance.header());
  }
}
