package io.distric.verticle.authoring;

import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The starts that {@code once} has skipped although their input differs. One trial owns it. */
final class DroppedRequests {

  private static final int SENTENCES_MAX = 3;

  private final List<String> workflows = new ArrayList<>();
  private final Set<String> sentences = new LinkedHashSet<>();

  void follow(Applied.OtherInput start) {
    if (!start.option().equals("fail")) {
      workflows.add(start.workflow());
    }
    if (start.option().equals(Applied.OtherInput.DEFAULT) && sentences.size() < SENTENCES_MAX) {
      sentences.add(
          "a start of '%s' with the used key '%s' was skipped, although its input differs, and is a dead letter; write other_input: \"fail\" beside once to keep it as a failed instance, or \"skip\" to drop it"
              .formatted(start.workflow(), start.key()));
    }
  }

  /** Returns the workflow of each such start. */
  List<String> workflows() {
    return List.copyOf(workflows);
  }

  /** Returns warnings for the workflows whose author has not chosen to skip. */
  Stream<String> sentences() {
    return sentences.stream();
  }
}
