package io.distric.workflow.decide.values;

import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest values of a {@code repeat} inside another one, for the clause {@code state}. The
 * outer loop gets these values only at the end of its own round.
 *
 * @param name the id of the inner loop, or of one of its steps
 */
record InnerLoops(InstanceDraft instance, String name) {

  /** Returns the newest value of the name, given the one from the last finished outer round. */
  Value update(Value finished) {
    PlanNode node = instance.plan().named(name);
    if (node == null || node.id().equals(name)) {
      return finished;
    }
    return inside(node, instance.find(node.ordinal()), finished);
  }

  private Value inside(PlanNode outer, @Nullable TaskState outerTask, Value older) {
    WorkflowPlan body = outer.innerPlan(instance.scope());
    PlanNode node = body == null ? null : body.named(name);
    NestedRuns outerRuns = NestedRuns.of(outerTask);
    TaskState task = node == null || outerRuns == null ? null : unfinished(outerRuns, node);
    NestedRuns runs = NestedRuns.of(task);
    if (node == null || task == null || runs == null) {
      return older;
    }
    boolean repeats = node.work() instanceof PlanNode.Repeat;
    if (node.id().equals(name)) {
      return repeats ? loop(task, runs, older) : older;
    }
    Value newer = repeats ? LastRound.step(runs, name, instance.language()) : Value.Missing.MISSING;
    return inside(node, task, newer == Value.Missing.MISSING ? older : newer);
  }

  /** Returns a step of the round or block that is open, or was stopped. */
  private @Nullable TaskState unfinished(NestedRuns runs, PlanNode node) {
    if (!runs.open().isEmpty()) {
      InstanceState open = instance.decision().instances.get(runs.open().getFirst());
      PlanNode own = open == null ? null : open.header.plan.counterpart(node);
      return open == null || own == null ? null : open.tasks.get(own.ordinal());
    }
    StoppedRun stopped = runs.next() == 0 ? null : runs.stopped().get(runs.next() - 1);
    return stopped == null
        ? null
        : stopped.steps().stream()
            .filter(it -> it.id().equals(node.id()))
            .findFirst()
            .map(it -> it.task())
            .orElse(null);
  }

  private Value loop(TaskState task, NestedRuns runs, Value older) {
    SequencedMap<String, Value> fields = new LinkedHashMap<>();
    if (older instanceof Value.Fields(var known)) {
      fields.putAll(known);
    }
    fields.put("status", new Value.Text(task.stage().status.word()));
    fields.put(InstanceScope.ROUND, Value.Num.of(runs.next()));
    fields.putAll(LastRound.carried(runs, instance.language()));
    byte[] result = task.result() == null ? runs.results().get(LastRound.RESULTS) : task.result();
    if (result != null) {
      fields.put("result", instance.language().parse(result));
    }
    return new Value.Fields(fields);
  }
}
