package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.print.PrintedNames;
import io.distric.dsl.testing.WorkflowTrials.Unused;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the signals and cancellations that a test loses with those that it expects to lose. */
record UnusedSignals(PlayedStory story) {

  /** Returns a failure for each kind of loss that no expectation of a test covers. */
  List<Failure> unexpected(Test test) throws MalformedMessage {
    Map<String, List<Unused>> byAction = new LinkedHashMap<>();
    for (Unused lost : story.unused()) {
      if (!isExpected(lost, test.expectations())) {
        byAction.computeIfAbsent(action(lost), _ -> new ArrayList<>()).add(lost);
      }
    }
    return byAction.values().stream().map(all -> failure(test, all)).toList();
  }

  /** Checks an expectation with {@code unused: true}. */
  Optional<Failure> check(Expectation expected) throws MalformedMessage {
    for (Unused lost : story.unused()) {
      if (covers(expected, lost)) {
        return Optional.empty();
      }
    }
    List<String> details = new ArrayList<>();
    story.unused().stream()
        .limit(PlayedStory.SHOWN_MAX)
        .forEach(it -> details.add(action(it) + " was not used " + detail(it)));
    details.add(
        "it was used, was not sent, still waits in an instance, or its rule has drop: true");
    return Optional.of(
        story
            .incomplete(expected.span(), Long.MAX_VALUE)
            .orElse(
                new Failure(
                    expected.span(),
                    "expected this to become a dead letter, but it did not",
                    details)));
  }

  private boolean isExpected(Unused lost, List<Expectation> expectations) throws MalformedMessage {
    for (Expectation expected : expectations) {
      if (covers(expected, lost)) {
        return true;
      }
    }
    return false;
  }

  private boolean covers(Expectation expected, Unused lost) throws MalformedMessage {
    return switch (expected) {
      case Expectation.Signal it
          when it.unused()
              && it.workflow().equals(lost.workflow())
              && it.name().equals(lost.name()) ->
          hasKey(it.key(), lost) && hasPayload(it, lost);
      case Expectation.Cancel it
          when it.unused() && it.workflow().equals(lost.workflow()) && lost.name().isEmpty() ->
          hasKey(it.key(), lost);
      default -> false;
    };
  }

  /** An expected value can read any message of the test. */
  private boolean hasKey(Optional<Expr> key, Unused lost) throws MalformedMessage {
    if (key.isEmpty()) {
      return true;
    }
    for (Observation one : story.script().seen()) {
      String expected = SelectionDifferences.text(story.expressions().value(key.get(), one));
      if (Optional.ofNullable(expected).equals(lost.key())) {
        return true;
      }
    }
    return false;
  }

  private boolean hasPayload(Expectation.Signal expected, Unused lost) throws MalformedMessage {
    if (!(lost.payload() instanceof Value.Fields payload)) {
      return expected.payload().isEmpty();
    }
    for (Observation one : story.script().seen()) {
      Value.Fields wanted = story.expressions().expected(expected, one);
      if (ExpectationChecker.differences(expected.payload(), wanted, payload).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private Failure failure(Test test, List<Unused> all) {
    String action = action(all.getFirst());
    List<String> details = new ArrayList<>();
    all.stream().map(this::detail).distinct().limit(PlayedStory.SHOWN_MAX).forEach(details::add);
    details.add("if an operator should see it, add: expect " + action + " with { unused: true }");
    details.add(
        all.getFirst().refused().isPresent()
            ? "to expect the refusal itself, add refused: true to its given"
            : "if it does not matter, send it from a rule with drop: true");
    return new Failure(
        test.span(), action + " was not used, and would become a dead letter", details);
  }

  private String detail(Unused lost) {
    return "at %s%s: %s"
        .formatted(
            story.shown(lost.at()),
            lost.key().map(" for the key '%s'"::formatted).orElse(""),
            lost.why());
  }

  /** Returns the words with which a rule sends it, and a test expects it. */
  private static String action(Unused lost) {
    String workflow = PrintedNames.qualified(lost.workflow());
    return lost.name().isEmpty()
        ? "cancel " + workflow
        : "signal " + workflow + "." + PrintedNames.key(lost.name());
  }
}
