package io.distric.workflow.decide.draft;

import io.distric.api.Status;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.NestedRuns;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Results and states of the steps in the last round of a {@code repeat}, or in the block of a wait.
 * Expressions outside the loop read them by their ids, like steps without a loop.
 */
public final class LastRound {

  /** Position in {@link NestedRuns#results} of the object with the result of each step. */
  public static final int RESULTS = 0;

  /** Position in {@link NestedRuns#results} of the status, error and sender of each step. */
  public static final int STEPS = 1;

  private static final String RESULT = "result";

  private LastRound() {}

  /** Returns the steps of a round as JSON, without the results that {@link #RESULTS} contains. */
  public static byte[] steps(InstanceDraft round) {
    LinkedHashMap<String, Value> steps = new LinkedHashMap<>();
    for (String id : round.plan().stepIds()) {
      if (round.scope().lookup(id) instanceof Value.Fields(var fields)) {
        LinkedHashMap<String, Value> step = new LinkedHashMap<>(fields);
        PlanNode node = round.plan().named(id);
        // Steps in an inner repeat keep their results, which RESULTS does not contain.
        if (node != null && node.id().equals(id)) {
          step.remove(RESULT);
        }
        steps.put(id, new Value.Fields(step));
      }
    }
    return round.language().print(new Value.Fields(steps));
  }

  /** Adds the steps of a round or block that has ended, if its report has them. */
  public static NestedRuns keep(NestedRuns runs, FollowUp.Ended end) {
    return end.steps() == null
        ? runs
        : runs.completed(RESULTS, end.result()).completed(STEPS, end.steps());
  }

  /** Adds the next values of a round that has ended, if its report has them. */
  public static NestedRuns keepCarried(NestedRuns runs, FollowUp.Ended end) {
    Carried before = runs.carried();
    if (end.carried() == null || before == null) {
      return runs;
    }
    return runs.carrying(
        end.status() == Status.COMPLETED
            ? new Carried(end.carried(), end.number() + 1, end.last())
            : before.withAfterFinish(end.carried()));
  }

  /**
   * Adds the steps of a round that its own {@code finish} has ended, or that counts after a cut;
   * reports of other stopped runs have none. A step that it has cancelled keeps its values from the
   * round before.
   */
  public static NestedRuns keepFinished(
      NestedRuns runs, FollowUp.Ended end, WorkflowLanguage language) {
    if (end.steps() == null) {
      return runs;
    }
    SequencedMap<String, Value> results = fields(runs.results().get(RESULTS), language);
    SequencedMap<String, Value> steps = fields(runs.results().get(STEPS), language);
    fields(end.steps(), language)
        .forEach(
            (id, step) -> {
              if (!isCancelled(step) || !steps.containsKey(id)) {
                steps.put(id, step);
                results.remove(id);
              }
            });
    results.putAll(fields(end.result(), language));
    return runs.completed(RESULTS, language.print(new Value.Fields(results)))
        .completed(STEPS, language.print(new Value.Fields(steps)));
  }

  /** Returns the values that a loop carries, by their names. */
  public static SequencedMap<String, Value> carried(NestedRuns runs, WorkflowLanguage language) {
    Carried carried = runs.carried();
    return fields(carried == null ? null : carried.newest(), language);
  }

  private static boolean isCancelled(Value step) {
    return step instanceof Value.Fields(var fields)
        && new Value.Text(Status.CANCELLED.word()).equals(fields.get("status"));
  }

  private static SequencedMap<String, Value> fields(
      byte @Nullable [] json, WorkflowLanguage language) {
    return json != null && language.parse(json) instanceof Value.Fields(var fields)
        ? new LinkedHashMap<>(fields)
        : new LinkedHashMap<>();
  }

  /** Returns a step, or {@link Value.Missing} if no round has completed. */
  public static Value step(@Nullable NestedRuns runs, String id, WorkflowLanguage language) {
    Value step = field(runs, STEPS, id, language);
    Value result = field(runs, RESULTS, id, language);
    if (result == Value.Missing.MISSING) {
      return step;
    }
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    if (step instanceof Value.Fields(SequencedMap<String, Value> known)) {
      fields.putAll(known);
    }
    fields.put(RESULT, result);
    return new Value.Fields(fields);
  }

  private static Value field(
      @Nullable NestedRuns runs, int position, String name, WorkflowLanguage language) {
    byte[] json = runs == null ? null : runs.results().get(position);
    return json != null && language.parse(json) instanceof Value.Fields(var fields)
        ? fields.getOrDefault(name, Value.Missing.MISSING)
        : Value.Missing.MISSING;
  }
}
