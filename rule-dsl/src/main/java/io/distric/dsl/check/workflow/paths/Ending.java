package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The runs in which a step has each of its outcomes.
 *
 * @param result the runs in which it has a result
 * @param doubtful the runs in which it has not completed, but may have had its effect
 * @param signals for a wait: the runs in which it has taken each signal
 */
record Ending(
    Step step,
    Runs started,
    Runs completed,
    Runs failed,
    Runs result,
    Runs doubtful,
    Map<Value, Runs> signals) {

  /** Creates the outcomes of a step that has a result whenever it completes. */
  static Ending of(Step step, Runs started, Runs completed) {
    Runs open = started.without(completed);
    return new Ending(step, started, completed, open.some(), completed, open.some(), Map.of());
  }

  Ending withResult(Runs runs, Map<Value, Runs> taken) {
    return new Ending(step, started, completed, failed, runs, doubtful, taken);
  }

  /** Returns the runs in which a field of the step has a value. */
  Runs having(String field) {
    return switch (field) {
      case "result", "signal", "sender" -> result;
      case "error" -> failed;
      case "", "status", WorkflowConstants.EFFECT_STANDS -> started.choices().all();
      default -> step instanceof Step.Repeat ? started : started.choices().all();
    };
  }

  /**
   * Returns the values of a field with their runs; empty if it can have any value.
   *
   * @param cancelled the runs in which it is cancelled if it has not started
   */
  Map<Value, Runs> values(String field, Runs cancelled) {
    Map<Value, Runs> values = new LinkedHashMap<>();
    switch (field) {
      case "signal" -> values.putAll(signals);
      case "status" -> {
        values.put(new Value.Text("completed"), completed);
        values.put(new Value.Text("failed"), failed);
        values.put(new Value.Text("skipped"), started.or(cancelled).others());
        values.put(
            new Value.Text("cancelled"), started.or(cancelled).without(completed).without(failed));
      }
      case WorkflowConstants.EFFECT_STANDS -> {
        values.put(Value.Bool.TRUE, completed.or(doubtful));
        values.put(Value.Bool.FALSE, completed.or(doubtful).others());
      }
      default -> {}
    }
    return values;
  }
}
