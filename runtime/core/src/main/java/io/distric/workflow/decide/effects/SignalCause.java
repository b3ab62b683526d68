package io.distric.workflow.decide.effects;

import io.distric.dsl.ast.Workflow;

/**
 * The link from a signal to a task with a standing effect. A trace stores it as a text that begins
 * with the path.
 *
 * @param taker the wait whose result is this signal when the task runs; empty if there is none, as
 *     in a later round
 */
record SignalCause(String path, String taker) {

  static SignalCause of(String text) {
    int end = text.indexOf('\n');
    return end < 0
        ? new SignalCause(text, "")
        : new SignalCause(text.substring(0, end), text.substring(end + 1));
  }

  static String taker(Workflow workflow, String step) {
    return workflow.id() + "." + step;
  }

  String toText() {
    return taker.isEmpty() ? path : path + "\n" + taker;
  }
}
