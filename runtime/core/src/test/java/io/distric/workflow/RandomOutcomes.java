package io.distric.workflow;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates workflows whose conditions read the outcomes of other steps. Each loop has one element
 * or round, so each step runs at most once. The signals of the wait {@code s1} are {@code s1a} and
 * {@code s1b}.
 */
final class RandomOutcomes {

  private static final List<String> TESTS =
      List.of(
          "%s.status == \"completed\"",
          "%s.status != \"failed\"",
          "%s.status in [\"failed\", \"skipped\"]",
          "%s.status == FAILED",
          "%s.error is present",
          "%s.error.code is missing",
          "%s.result is present",
          "%s.sender is not null",
          "%s.signal == \"%1$sa\"",
          "%s.signal != \"%1$sb\"",
          "%s.signal not in [\"%1$sa\"]",
          "%s.signal is missing",
          "(%s.signal ?? \"none\") ends_with \"b\"",
          "%s.result.ok",
          "%s.result.ok == false",
          "(%s.result.ok ?? true)",
          "%s.result.ok is null",
          "%s.result.value is missing",
          "%s.result.value + 1 > 1",
          "%s.result.value in 1..2",
          "(%s.result.ok ? 1 : 2) == 2",
          "input.n == 1",
          "input.n is present");

  /** The ids of the waits for signals. */
  final List<String> waits = new ArrayList<>();

  /** The ids of the steps {@code finish}. */
  final List<String> finishes = new ArrayList<>();

  private final SplittableRandom random;
  private int count;
  private boolean isOnFailure;

  RandomOutcomes(SplittableRandom random) {
    this.random = random;
  }

  String workflow() {
    List<String> readable = new ArrayList<>();
    String main = steps(3 + random.nextInt(6), 2, readable);
    isOnFailure = true;
    return """
    const FAILED = "failed"
    workflow main {
      input { n?: int }
      defaults { retry: { attempts: 2 }, strict_values: %s }
      %s
      on failure { %s }
    }
    """
        .formatted(random.nextInt(5) == 0, main, steps(random.nextInt(5), 1, readable));
  }

  /** Adds the new steps to {@code readable}. */
  private String steps(int number, int depth, List<String> readable) {
    StringBuilder text = new StringBuilder();
    List<String> siblings = new ArrayList<>();
    for (int i = 0; i < number; i++) {
      String id = "s" + count++;
      String after =
          siblings.isEmpty() || random.nextInt(4) == 0 ? "" : " after " + recent(siblings);
      String condition =
          readable.isEmpty() || random.nextInt(5) < 2 ? "" : " if " + condition(2, readable);
      text.append(step(id, after + condition, depth, readable)).append('\n');
      siblings.add(id);
      readable.add(id);
    }
    return text.toString();
  }

  private String step(String id, String order, int depth, List<String> readable) {
    String optional = "optional: " + random.nextBoolean();
    return switch (random.nextInt(depth == 0 ? 8 : 13)) {
      case 0, 1, 2, 3 -> "task %s: t.do%s with { %s }".formatted(id, order, optional);
      case 4 ->
          "task %s: decision.evaluate { decision: \"d\", inputs: {} }%s with { %s }"
              .formatted(id, order, optional);
      case 5, 6 -> signalWait(id, order, optional);
      case 7 -> ending(id, order);
      case 8 ->
          signalWait(id, order, optional + ", ends_with_steps: " + random.nextBoolean())
              + " while "
              + body(depth, readable);
      case 9 ->
          "foreach %s: x in [1]%s with { %s } %s"
              .formatted(id, order, optional, body(depth, new ArrayList<>(readable)));
      case 10 ->
          "repeat %s: until input.n == 1%s with { every: 1s, max: 1, %s } %s"
              .formatted(id, order, optional, body(depth, readable));
      default -> choice(id, order, depth, readable);
    };
  }

  private String ending(String id, String order) {
    if (isOnFailure || random.nextBoolean()) {
      return "fail %s: \"no\"%s".formatted(id, order);
    }
    finishes.add(id);
    return "finish %s: { early: true }%s".formatted(id, order);
  }

  private String signalWait(String id, String order, String options) {
    waits.add(id);
    return "wait %s: signal(\"%1$sa\", \"%1$sb\")%s with { timeout: 1h, payload: { \"%s\": \"boolean\" }, %s%s }"
        .formatted(
            id, order, any(List.of("ok", "ok?")), options, any(List.of("", ", roles: [\"r\"]")));
  }

  private String choice(String id, String order, int depth, List<String> readable) {
    String on = readable.isEmpty() ? "input" : recent(readable);
    List<String> form =
        any(
            List.of(
                List.of(".signal", "\"" + on + "a\"", "\"" + on + "b\""),
                List.of(".status", "\"failed\", \"skipped\"", "\"skipped\""),
                List.of(".result.ok", "false", "true")));
    return "switch %s: %s%s%s { case %s %s case %s %s else %s }"
        .formatted(
            id,
            on,
            form.get(0),
            order,
            form.get(1),
            body(depth, readable),
            form.get(2),
            body(depth, readable),
            body(depth, readable));
  }

  private String body(int depth, List<String> readable) {
    return "{ " + steps(1 + random.nextInt(3), depth - 1, readable) + " }";
  }

  private String condition(int depth, List<String> readable) {
    return switch (depth == 0 ? 0 : random.nextInt(7)) {
      case 1 -> "not (" + condition(depth - 1, readable) + ")";
      case 2 ->
          "(" + condition(depth - 1, readable) + " and " + condition(depth - 1, readable) + ")";
      case 3, 4 ->
          "(" + condition(depth - 1, readable) + " or " + condition(depth - 1, readable) + ")";
      default -> any(TESTS).replace("%1$s", "%s").replace("%s", recent(readable));
    };
  }

  private String recent(List<String> ids) {
    return any(ids.subList(Math.max(0, ids.size() - 4), ids.size()));
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
