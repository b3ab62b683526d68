package io.distric.protocol;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The times of {@code once} in the catalog, as values in the state of each partition. They apply to
 * the instances of versions without {@code once}, and to signals that come before a start.
 */
public final class OnceTimes {
  static final String PREFIX = "once/";

  /** The id of a workflow has no line break. */
  private static final String ANSWERS = "\nanswers";

  private OnceTimes() {}

  static Map<String, byte[]> of(Model model) {
    Map<String, byte[]> values = new TreeMap<>();
    for (Workflow workflow : model.workflows()) {
      workflow
          .keyOptions()
          .once()
          .map(time -> time.toString().getBytes(StandardCharsets.UTF_8))
          .ifPresent(text -> values.put(PREFIX + workflow.id(), text));
      String answers = answers(workflow);
      if (workflow.keyOptions().once().isPresent() && !answers.isEmpty()) {
        values.put(PREFIX + workflow.id() + ANSWERS, answers.getBytes(StandardCharsets.UTF_8));
      }
    }
    return values;
  }

  private static String answers(Workflow workflow) {
    return workflow.allSteps().stream()
        .flatMap(
            it ->
                it instanceof Step.Wait wait && wait.answer().isApproval()
                    ? wait.signals().stream()
                    : Stream.empty())
        .distinct()
        .collect(Collectors.joining("\n"));
  }

  /**
   * Returns whether a signal answers an approval in the own steps of a workflow with {@code once}.
   */
  public static boolean isAnswer(Map<String, byte[]> values, String workflow, String signal) {
    byte[] answers = values.get(PREFIX + workflow + ANSWERS);
    return answers != null
        && new String(answers, StandardCharsets.UTF_8).lines().anyMatch(signal::equals);
  }

  /** Returns the time of a workflow; empty if its current version has no {@code once}. */
  public static Optional<Duration> find(Map<String, byte[]> values, String workflow) {
    return Optional.ofNullable(values.get(PREFIX + workflow))
        .map(text -> Duration.parse(new String(text, StandardCharsets.UTF_8)));
  }
}
