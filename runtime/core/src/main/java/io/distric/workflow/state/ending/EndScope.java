package io.distric.workflow.state.ending;

import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.RunPlace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instance that catches an end, with all that is inside it. Immutable.
 *
 * @param around the instances that contain it, the innermost one first
 * @param isOptional whether the workflow would go on without it, so that it must not be half done
 */
public record EndScope(RecordedRun run, List<RecordedRun> around, boolean isOptional) {

  public EndScope {
    around = List.copyOf(around);
  }

  /** Creates the scope of an outermost instance. */
  public EndScope(RecordedRun run) {
    this(run, List.of(), false);
  }

  /** Returns the policy of an instance: 0 is the scope, and 1 the instance around it. */
  UndoPolicy policy(int depth) {
    UndoPolicy outer = depth < around.size() ? policy(depth + 1) : UndoPolicy.UNSAID;
    WorkflowPlan plan = at(depth).plan();
    return plan == null ? outer : outer.inside(plan);
  }

  /** Returns a point behind a scope that runs again after {@code retry --from}, or null. */
  @Nullable Point pointBehind(End end) {
    for (int depth = 1; depth <= around.size(); depth++) {
      RunPlace place = at(depth - 1).record().place();
      if (place == null || place.onFailure() || at(depth).record().ended().get(place) == null) {
        return null;
      }
      Point point = Points.behind(at(depth), place, policy(depth), end);
      if (point != null) {
        return point;
      }
    }
    return null;
  }

  private RecordedRun at(int depth) {
    return depth == 0 ? run : around.get(depth - 1);
  }
}
