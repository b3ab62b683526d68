package io.distric.workflow.decide.effects;

import io.distric.dsl.order.Unnamed;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.steps.TaskState;

/** Writes into the record of an instance the points of no return that are no effects. */
public final class PassedPoints {

  private PassedPoints() {}

  /** Notes the commits that an instance has passed. */
  public static void noteCommits(InstanceDraft instance) {
    for (PlanNode node : instance.plan().nodes) {
      if (node.unnamed() == Unnamed.COMMIT
          && instance.isIn(node.ordinal(), TaskState.Stage.COMPLETED)) {
        note(instance, node, Point.Kind.COMMIT);
      }
    }
  }

  /** Notes that a step is a point. */
  public static void note(InstanceDraft instance, PlanNode node, Point.Kind kind) {
    EffectRecord record = instance.effects();
    if (record == null || node.part() != PlanNode.Part.MAIN) {
      return;
    }
    if (record.decidesOnce()) {
      instance.keep(record.with(new Point(node.id(), kind)));
    } else if (kind.isCommit()) {
      instance.keep(record.withCommit(node.id()));
    }
  }

  /** Notes the points of a nested instance, whose own record can be dropped. */
  static void noteInside(InstanceDraft outer, EndedRun ended) {
    if (ended.place().onFailure()) {
      return;
    }
    if (!ended.record().commits().isEmpty()) {
      outer.keep(outer.record().withCommit(ended.place().step()));
    }
    for (Point point : ended.record().points()) {
      outer.keep(outer.record().with(point.at(ended.place())));
    }
  }
}
