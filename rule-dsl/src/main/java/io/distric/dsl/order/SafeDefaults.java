package io.distric.dsl.order;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.stream.Stream;

/**
 * The defaults of a workflow. The engine plans stored workflows with them, so a change needs a new
 * engine level.
 */
final class SafeDefaults {
  private SafeDefaults() {}

  /**
   * Returns a workflow with each safe option that its author has left out.
   *
   * @param hadSteps whether it is written with {@code steps}. Only that form has a default for
   *     {@code auto_undo}, because graphs use both values
   */
  static Workflow addTo(Workflow workflow, boolean hadSteps) {
    Options options = workflow.taskDefaults();
    options = with(options, Options.STRICT_INPUT, Value.Bool.TRUE);
    options = with(options, Options.STRICT_VALUES, new Value.Text(Options.ALL_VALUES));
    options = with(options, Options.STRICT_EFFECTS, Value.Bool.TRUE);
    options = with(options, Options.AUTO_RETRY, Value.Bool.TRUE);
    if (hadSteps && mayHaveUndo(Step.all(workflow.steps()))) {
      options = with(options, Options.AUTO_UNDO, Value.Bool.TRUE);
    }
    return workflow.withTaskDefaults(options);
  }

  /**
   * A cancellation counts the last round of a loop only if the workflow does not compensate. Beside
   * {@code carry}, the checker demands a choice as soon as a child has an undo.
   */
  private static boolean mayHaveUndo(List<Step> steps) {
    boolean carries =
        steps.stream().anyMatch(it -> it instanceof Step.Repeat loop && !loop.values().isEmpty());
    return steps.stream()
        .anyMatch(
            it ->
                (it instanceof Step.Child && !carries)
                    || (it instanceof Step.Task task && task.undo().isPresent()));
  }

  private static Options with(Options options, String name, Value value) {
    Expr.Entry entry = new Expr.Entry(name, new Expr.Literal(value, Span.NONE));
    return options.find(name).isPresent()
        ? options
        : options.withMore(Stream.concat(options.more().stream(), Stream.of(entry)).toList());
  }
}
