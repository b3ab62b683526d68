package io.distric.verticle.diagnosis;

import io.distric.cause.FindingTopic;
import io.distric.client.model.OpenPoint;

/**
 * Something that an operator should look at.
 *
 * @param problem whether it prevents work now, or is unsafe; otherwise it can become a problem
 * @param what description of the finding
 * @param advice what to do
 * @param topic decides whether the command takes the finding from a coordinator
 */
public record Finding(boolean problem, String what, String advice, FindingTopic topic) {

  /** Creates a finding without a special topic. */
  public Finding(boolean problem, String what, String advice) {
    this(problem, what, advice, FindingTopic.OTHER);
  }

  /** Reads a finding that a coordinator has sent. */
  static Finding of(OpenPoint point) {
    FindingTopic topic = point.topic().map(FindingTopic::ofWord).orElse(FindingTopic.OTHER);
    return new Finding(point.isProblem(), point.what(), point.advice(), topic);
  }

  /** Returns the same finding with a topic. */
  public Finding about(FindingTopic other) {
    return new Finding(problem, what, advice, other);
  }

  /** Returns {@code problem} or {@code hint}. */
  public String kind() {
    return problem ? "problem" : "hint";
  }
}
