package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reads what a test expects of instances and their steps, and the options of its mocks. The keys
 * are the same in all file formats.
 */
public record EndingReader(ReadContext context, ParameterReader parameters) {

  /** Keys of an expected end. */
  public static final Set<String> KEYS =
      Keys.of("output", "state", "error", "reason", "ran", "not_run", "times", "at");

  /** Options of an expected run of a step. */
  public static final Set<String> TASK_KEYS =
      Keys.joined(Keys.of("times"), Expectation.Task.OPTIONS);

  /**
   * Reads the expected instances.
   *
   * @param none whether there must be no such instance
   */
  public Expectation ended(
      String workflow, Test.Ending ending, boolean none, CheckedMap keys, Span span) {
    Optional<String> error = keys.get("error").map(n -> context.name(n, "error"));
    List<Expr.Entry> output = entries(keys, "output");
    List<Expr.Entry> state = entries(keys, "state");
    return new Expectation.Ended(
        workflow,
        ending,
        error,
        keys.get("reason").map(this::reason),
        output,
        state,
        keys.names("ran"),
        keys.names("not_run"),
        times(keys, none),
        parameters.find(keys, "at"),
        span);
  }

  private String reason(Node node) {
    String reason = context.name(node, "reason");
    String kind = reason.split(":", 2)[0];
    if (!Expectation.Ended.REASONS.contains(kind)) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "'%s' is no reason for the end of a workflow".formatted(reason),
          "write one of %s; a name can follow, as in \"finish:declined\""
              .formatted(String.join(", ", Expectation.Ended.REASONS)));
    }
    return reason;
  }

  /** Reads the options that select the runs of a step. */
  public List<Expr.Entry> timing(CheckedMap keys) {
    return Expectation.Task.OPTIONS.stream()
        .flatMap(key -> option(keys, key).map(it -> new Expr.Entry(key, it)).stream())
        .toList();
  }

  /** Reads the option {@code takes} of a mock. */
  public Optional<Expr> takes(CheckedMap keys) {
    return parameters.find(keys, "takes");
  }

  /** Reads the other options of a mock. */
  public Test.Details details(CheckedMap keys) {
    return new Test.Details(
        keys.get("call").map(node -> context.integer(node, "call", 1, Integer.MAX_VALUE)),
        keys.get("effect").map(_ -> keys.isTrue("effect")),
        keys.isTrue("lost"));
  }

  /** Returns the check with a word, or reports a message and a hint. */
  public static Test.Check check(String word, BiConsumer<String, String> errors) {
    List<String> words = Stream.of(Test.Check.values()).map(Test.Check::word).toList();
    if (!words.contains(word)) {
      errors.accept("there is no check '" + word + "'", Suggestion.hint(word, words));
    }
    return Stream.of(Test.Check.values())
        .filter(it -> it.word().equals(word))
        .findFirst()
        .orElse(Test.Check.REPEATED);
  }

  private Optional<Expr> option(CheckedMap keys, String key) {
    if (!key.equals("effects")) {
      return parameters.find(keys, key);
    }
    return keys.get(key)
        .map(
            node ->
                new Expr.Literal(
                    Value.Num.of(context.integer(node, key, 0, Integer.MAX_VALUE)), node.span()));
  }

  /** Reads the option {@code times}, which is 0 after {@code expect no}. */
  public Optional<Integer> times(CheckedMap keys, boolean none) {
    Optional<Node> times = keys.get("times");
    if (!none) {
      return times.map(node -> context.integer(node, "times", 0, Integer.MAX_VALUE));
    }
    times.ifPresent(
        node ->
            context.error(
                DiagnosticCode.BAD_VALUE,
                node,
                "'expect no' cannot have 'times'",
                "remove 'no', or 'times'"));
    return Optional.of(0);
  }

  private List<Expr.Entry> entries(CheckedMap keys, String key) {
    return keys.get(key).map(node -> entries(node, key)).orElse(List.of());
  }

  private List<Expr.Entry> entries(Node node, String key) {
    return node instanceof Node.Written(Expr.MapOf map, _)
        ? map.entries()
        : parameters.entries(node, key);
  }

  /** A hint for an unknown status. */
  public static String hint(String word) {
    return Suggestion.hint(word, Test.Ending.words());
  }

  /** The error message for an unknown status. */
  public static String fault(String word) {
    return "the status of a workflow is '"
        + word
        + "', expected "
        + String.join(" or ", Test.Ending.words());
  }

  /** Reads a status. Reports unknown ones. */
  Test.Ending ending(Node node) {
    String word = context.text(node, "status");
    Optional<Test.Ending> ending = Test.Ending.of(word);
    if (word.isEmpty()) {
      context.warnOfDefault(node, "status", "write " + String.join(" or ", Test.Ending.words()));
    } else if (ending.isEmpty()) {
      context.error(DiagnosticCode.BAD_VALUE, node, fault(word), hint(word));
    }
    return ending.orElse(Test.Ending.COMPLETED);
  }
}
