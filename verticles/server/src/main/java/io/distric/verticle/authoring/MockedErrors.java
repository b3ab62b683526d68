package io.distric.verticle.authoring;

import io.distric.command.Command;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.decide.effects.Refusals;
import org.jspecify.annotations.Nullable;

/** Decides whether the error of a mock is final. */
final class MockedErrors {

  private MockedErrors() {}

  /**
   * Returns the report for a mock. At a task with {@code on refusal}, a worker's own code is final,
   * as it is in the libraries. Elsewhere, it counts as temporary.
   *
   * @param written the workflow that contains the task
   */
  static Command of(Command.FailTask report, @Nullable Workflow written, String step) {
    String code = report.exactCode();
    boolean refuses =
        written != null
            && TaskError.of(code).isEmpty()
            && Refusals.isOfReceiver(code)
            && written.allSteps().stream()
                .anyMatch(
                    it -> it instanceof Control.OnRefusal block && block.task().id().equals(step));
    return refuses
        ? new Command.FailTask(report.task(), report.attempt(), code, report.message(), false)
        : report;
  }
}
