package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matches;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.Observation.Sent;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the results of a test with its expectations, and describes the differences. */
final class ExpectationChecker {

  private static final int SHOWN_MAX = 20;

  private final TestExpressions expressions;
  private final List<Observation> seen;
  private final FailureReasons reasons;
  private final PlayedStory story;
  private final List<Failure> failures = new ArrayList<>();

  ExpectationChecker(PlayedStory story, FailureReasons reasons) {
    this.expressions = story.expressions();
    this.seen = story.script().seen();
    this.reasons = reasons;
    this.story = story;
  }

  List<Failure> failures(List<Expectation> expectations) throws MalformedMessage {
    for (Expectation expectation : expectations) {
      try {
        check(expectation);
      } catch (PlayedStory.InvalidTimeException e) {
        fail(expectation.span(), String.valueOf(e.getMessage()), List.of());
      }
    }
    return failures;
  }

  private void check(Expectation expectation)
      throws MalformedMessage, PlayedStory.InvalidTimeException {
    switch (expectation) {
      case Expectation.Match(List<String> rules, Span span) ->
          rules.forEach(rule -> checkMatch(rule, span));
      case Expectation.NoMatch(List<String> rules, Span span) -> checkNoMatch(rules, span);
      case Expectation.Run run ->
          checkSent(run, "workflow '%s' to run", run.workflow(), run.params(), Observation::runs);
      case Expectation.Emit emit ->
          checkSent(
              emit, "event '%s' to be published", emit.topic(), emit.data(), Observation::emits);
      case Expectation.Reply reply -> checkReply(reply);
      case Expectation.Signal signal when signal.unused() -> checkUnused(signal);
      case Expectation.Cancel cancel when cancel.unused() -> checkUnused(cancel);
      case Expectation.Signal signal -> checkSignal(signal);
      case Expectation.Cancel cancel -> checkCancel(cancel);
      case Expectation.Request request ->
          new RequestExpectations(story).check(request).ifPresent(failures::add);
      case Expectation.Ended ended ->
          new WorkflowExpectations(story).check(ended).ifPresent(failures::add);
      case Expectation.Task task ->
          new TaskExpectations(story).check(task).ifPresent(failures::add);
      case Expectation.Never never -> checkNever(never);
      case Expectation.Always always -> {
        AlwaysConditions conditions = new AlwaysConditions(story, story.effects());
        conditions.incomplete(always).or(() -> conditions.check(always)).ifPresent(failures::add);
      }
      case Expectation.Accept _ -> {}
      case Expectation.Holds holds -> checkCondition(holds);
    }
  }

  private void checkUnused(Expectation expected) throws MalformedMessage {
    new UnusedSignals(story).check(expected).ifPresent(failures::add);
  }

  private void checkNever(Expectation.Never never) throws MalformedMessage {
    if (new ExpectationChecker(story, reasons).failures(List.of(never.action())).isEmpty()) {
      fail(never.span(), "expected this never to happen, but it did; " + matched(), List.of());
    } else {
      story.incomplete(never.span(), Long.MAX_VALUE).ifPresent(failures::add);
    }
  }

  private void checkMatch(String rule, Span span) {
    if (story.script().evaluated().stream().noneMatch(one -> one.matched().contains(rule))) {
      List<String> details =
          story.script().evaluated().stream()
              .flatMap(one -> reasons.why(rule, one).stream())
              .toList();
      failAbsent(span, "expected rule '" + rule + "' to match; " + matched(), details);
    }
  }

  private void fail(Span span, String sentence, List<String> details) {
    failures.add(new Failure(span, sentence, details));
  }

  /** Reports something that has not happened, and names a workflow that could have caused it. */
  private void failAbsent(Span span, String sentence, List<String> details) {
    List<String> all = new ArrayList<>(details);
    story.incompleteForRules(span).map(Failure::sentence).ifPresent(all::add);
    fail(span, sentence, all);
  }

  private void checkNoMatch(List<String> rules, Span span) {
    for (Observation one : story.script().evaluated()) {
      for (String rule : one.matched()) {
        if (rules.isEmpty() || rules.contains(rule)) {
          String wanted = rules.isEmpty() ? "no rule" : "rule '" + rule + "' not";
          fail(span, "expected " + wanted + " to match; " + matched(), reasons.why(rule, one));
          return;
        }
      }
    }
    story.incompleteForRules(span).ifPresent(failures::add);
  }

  private String matched() {
    List<String> all =
        story.script().evaluated().stream()
            .flatMap(one -> one.matched().stream())
            .distinct()
            .limit(SHOWN_MAX)
            .toList();
    return all.isEmpty() ? "no rule matched" : "rules that matched: " + String.join(", ", all);
  }

  private void checkSent(
      Expectation expectation,
      String expected,
      String name,
      List<Expr.Entry> data,
      Function<Observation, List<Sent>> sent)
      throws MalformedMessage {
    List<String> nearest = null;
    List<String> others = new ArrayList<>();
    for (Observation one : seen) {
      for (Sent candidate : sent.apply(one)) {
        if (!candidate.name().equals(name)) {
          others.add(candidate.name());
          continue;
        }
        Value.Fields wanted = expressions.expected(expectation, one);
        List<String> differences = differences(data, wanted, candidate.data());
        if (differences.isEmpty()) {
          return;
        }
        nearest = nearest == null || differences.size() < nearest.size() ? differences : nearest;
      }
    }
    failSent(expectation.span(), "expected " + expected.formatted(name), nearest, others);
  }

  private void checkReply(Expectation.Reply expected) throws MalformedMessage {
    if (story.script().roundReply() != Value.Missing.MISSING) {
      checkRoundReply(expected);
      return;
    }
    if (story.script().last().flatMap(Observation::reply).isEmpty() && !story.runs().isEmpty()) {
      List<String> details = new ArrayList<>(story.notes());
      story
          .incomplete(expected.span(), Long.MAX_VALUE)
          .map(Failure::sentence)
          .ifPresent(details::add);
      fail(
          expected.span(),
          "expected a reply, but no rule replied, and no round with a reply has taken the last"
              + " signal and ended",
          details);
      return;
    }
    if (story.script().last().isEmpty()) {
      fail(expected.span(), "no message to check the reply", List.of("add a given message"));
      return;
    }
    Observation last = story.script().last().get();
    if (last.reply().isEmpty()) {
      fail(expected.span(), "expected a reply to the last message, but no rule replied", List.of());
      return;
    }
    List<String> differences =
        differences(expected.fields(), expressions.expected(expected, last), last.reply().get());
    if (!differences.isEmpty()) {
      fail(expected.span(), "expected a reply, but some of its values differ", differences);
    }
  }

  /** The fields of a round's reply join those with which rules have replied to the same message. */
  private void checkRoundReply(Expectation.Reply expected) throws MalformedMessage {
    Observation last = seen.get(Collections.max(story.script().givens().keySet()));
    SequencedMap<String, Value> fields = new LinkedHashMap<>();
    last.reply().ifPresent(ofRules -> fields.putAll(ofRules.fields()));
    if (story.script().roundReply() instanceof Value.Fields ofRound) {
      fields.putAll(ofRound.fields());
    }
    List<String> differences =
        story.script().roundReply() instanceof Value.Text(String error)
            ? List.of(error)
            : differences(
                expected.fields(), expressions.expected(expected, last), new Value.Fields(fields));
    if (!differences.isEmpty()) {
      fail(expected.span(), "expected a reply, but some of its values differ", differences);
    }
  }

  private void checkSignal(Expectation.Signal expected) throws MalformedMessage {
    List<String> nearest = null;
    List<String> others = new ArrayList<>();
    for (Observation one : seen) {
      for (Matches.Signal sent : one.signals()) {
        if (!sent.workflow().equals(expected.workflow()) || !sent.name().equals(expected.name())) {
          others.add(sent.workflow() + "." + sent.name());
          continue;
        }
        List<String> differences = signalDifferences(expected, sent, one);
        if (differences.isEmpty()) {
          return;
        }
        nearest = nearest == null || differences.size() < nearest.size() ? differences : nearest;
      }
    }
    String name = expected.workflow() + "." + expected.name();
    failSent(expected.span(), "expected signal '" + name + "' to be sent", nearest, others);
  }

  private List<String> signalDifferences(
      Expectation.Signal expected, Matches.Signal sent, Observation one) throws MalformedMessage {
    Value.Fields payload = (Value.Fields) Json.trusted(sent.payload());
    List<String> differences =
        differences(expected.payload(), expressions.expected(expected, one), payload);
    differences.addAll(
        new SelectionDifferences(expressions, one, sent.key(), sent.labels())
            .from(expected.key(), expected.labels()));
    return differences;
  }

  private void checkCancel(Expectation.Cancel expected) throws MalformedMessage {
    List<String> nearest = null;
    List<String> others = new ArrayList<>();
    for (Observation one : seen) {
      for (Matches.Cancel sent : one.cancels()) {
        if (!sent.workflow().equals(expected.workflow())) {
          others.add(sent.workflow());
          continue;
        }
        List<String> differences =
            new SelectionDifferences(expressions, one, sent.key(), sent.labels())
                .from(expected.key(), expected.labels());
        if (differences.isEmpty()) {
          return;
        }
        nearest = nearest == null || differences.size() < nearest.size() ? differences : nearest;
      }
    }
    failSent(
        expected.span(),
        "expected a cancellation of workflow '" + expected.workflow() + "'",
        nearest,
        others);
  }

  /**
   * Reports that a workflow, an event or a signal is missing.
   *
   * @param nearest the differences of the most similar one with the expected name, or null
   * @param others the other names
   */
  private void failSent(
      Span span, String sentence, @Nullable List<String> nearest, List<String> others) {
    if (nearest != null) {
      fail(span, sentence + ", but some of its values differ", nearest);
      return;
    }
    String found =
        others.isEmpty()
            ? matched()
            : "found only: "
                + others.stream().distinct().limit(SHOWN_MAX).collect(Collectors.joining(", "));
    failAbsent(span, sentence + "; " + found, List.of());
  }

  /** Describes each key whose values differ. */
  static List<String> differences(
      List<Expr.Entry> entries, Value.Fields expected, Value.Fields actual) {
    List<String> differences = new ArrayList<>();
    for (Expr.Entry entry : entries) {
      String key = entry.key();
      Value wanted = field(expected, key);
      Value found = field(actual, key);
      boolean same =
          wanted == Value.Null.NULL
              ? found == Value.Null.NULL
              : Comparison.equal(wanted, found) == Truth.TRUE;
      if (!same) {
        differences.add(key + ": expected " + shown(wanted) + ", found " + shown(found));
      }
    }
    return differences;
  }

  private static Value field(Value.Fields fields, String key) {
    return fields.fields().getOrDefault(key, Value.Missing.MISSING);
  }

  private void checkCondition(Expectation.Holds holds) throws MalformedMessage {
    String condition = ExpressionPrinter.print(holds.condition());
    if (story.script().last().isEmpty()) {
      fail(
          holds.span(),
          "no message to check the condition " + condition,
          List.of("add a given message"));
      return;
    }
    Observation last = story.script().last().get();
    if (!expressions.holds(holds, last)) {
      fail(holds.span(), "expected " + condition, reasons.ofCondition(expressions, holds, last));
    }
  }

  /** A value as JSON, or {@code nothing} if it is missing. */
  static String shown(Value value) {
    return value == Value.Missing.MISSING ? "nothing" : Json.text(value);
  }
}
