package io.distric.workflow.order;

import java.util.List;
import java.util.stream.Collectors;

/** An entry of a random workflow. It shares no code with the syntax tree. Times are seconds. */
sealed interface Program {

  record Task(String id, int seconds, boolean fails, boolean optional) implements Program {}

  /** A task with {@code on refusal}. Its worker gives the answers in turn. */
  record Asked(String id, int seconds, List<Reply> replies, List<Program> onRefusal)
      implements Program {}

  /** What a worker answers. The task is repeated after the last two. */
  enum Reply {
    DONE,
    REFUSED,
    WRONG_LOGIN,
    BUSY,
    DOUBT
  }

  record Pause(String id, int seconds, List<Program> meanwhile) implements Program {}

  /** A wait for a signal. Without steps, it has no block {@code on timeout}. */
  record Wait(String id, String signal, int seconds, List<Program> onTimeout) implements Program {}

  record If(Condition condition, List<Program> then, List<Program> otherwise) implements Program {}

  record Switch(String id, boolean matches, List<Program> steps) implements Program {}

  record Parallel(List<List<Program>> branches) implements Program {}

  /**
   * Runs its steps twice. If it repeats, it pauses for a second between the rounds. A {@code
   * keepGoing} of 0 stands for none.
   */
  record Loop(String id, boolean repeats, int keepGoing, List<Program> steps) implements Program {}

  record End(String id, boolean fails) implements Program {}

  record Continue() implements Program {}

  /**
   * Reads one of the inputs {@code yes}, {@code no} and {@code absent}, or whether a step has a
   * result.
   */
  record Condition(String name, boolean isInput) {
    String text() {
      return isInput ? "input." + name : name + ".result.ok ?? false";
    }
  }

  static String block(List<Program> steps) {
    return steps.stream()
        .map(it -> it.text().indent(2))
        .collect(Collectors.joining("", "{\n", "}"));
  }

  default String text() {
    return switch (this) {
      case Task it ->
          "task %s: x.y with { timeout: 1d, optional: %s }".formatted(it.id, it.optional);
      case Asked it ->
          "task %s: x.y with { timeout: 1d, retry: { attempts: 9, backoff: 0s } }".formatted(it.id)
              + part("on refusal", it.onRefusal);
      case Pause it -> "wait %s: %ds".formatted(it.id, it.seconds) + part("while", it.meanwhile);
      case Wait it ->
          "wait %s: signal(\"%s\") with { timeout: %ds }".formatted(it.id, it.signal, it.seconds)
              + part("on timeout", it.onTimeout);
      case If it -> "if (" + it.condition.text() + ") " + block(it.then) + otherwise(it.otherwise);
      case Switch it ->
          "switch %s: input.yes { case %s %s }".formatted(it.id, it.matches, block(it.steps));
      case Parallel it ->
          it.branches.stream()
              .map(Program::branch)
              .collect(Collectors.joining("", "parallel {\n", "}"));
      case Loop it when it.repeats ->
          "repeat %s: until %1$s.round == 2 with { every: 1s, max: 2 } %s"
              .formatted(it.id, block(it.steps));
      case Loop it when it.keepGoing > 0 ->
          "foreach %s: item_%1$s in [1, 2] with { keep_going: %d } %s"
              .formatted(it.id, it.keepGoing, block(it.steps));
      case Loop it -> "foreach %s: item_%1$s in [1, 2] %s".formatted(it.id, block(it.steps));
      case End it when it.fails -> "fail %s: \"%1$s\"".formatted(it.id);
      case End it -> "finish %s: { by: \"%1$s\" }".formatted(it.id);
      case Continue _ -> "continue";
    };
  }

  private static String otherwise(List<Program> steps) {
    return steps.size() == 1 && steps.getFirst() instanceof If next
        ? " else " + next.text()
        : part("else", steps);
  }

  private static String branch(List<Program> steps) {
    return (steps.size() == 1 ? steps.getFirst().text() : "steps " + block(steps)).indent(2);
  }

  private static String part(String word, List<Program> steps) {
    return steps.isEmpty() ? "" : " " + word + " " + block(steps);
  }
}
