package io.distric.dsl.testing;

import io.distric.dsl.ast.Test;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.task.RequestPattern;
import io.distric.dsl.testing.WorkflowTrials.Answer;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The mocks of a test for one instance. Confined to one thread. */
final class MockAnswers implements WorkflowTrials.Answers {

  private final Map<Target, Deque<Answer>> answers = new LinkedHashMap<>();

  private final Map<Target, List<Test.Mock>> written = new HashMap<>();
  private final Usage usage;

  /**
   * The counts that all instances of a test share.
   *
   * @param calls the number of attempts of each task
   * @param used the mocks whose targets have been asked for
   */
  record Usage(Map<String, Integer> calls, Set<Test.Mock> used) {}

  /** The call is 0 for a mock without this option. */
  private record Target(String name, boolean secret, Optional<RequestPattern> request, int call) {
    boolean selects(WorkflowTrials.Request sent) {
      return name.equals(sent.connection())
          && request.filter(it -> it.matches(sent.method(), sent.path())).isPresent();
    }
  }

  /** A mock whose option {@code takes} has no valid value. */
  static final class InvalidDurationException extends Exception {
    private static final long serialVersionUID = 1;

    final transient Test.Mock mock;

    InvalidDurationException(Test.Mock mock, Value found) {
      super(
          "takes is %s; write a duration from 0s to %dd, such as 5m"
              .formatted(ExpectationChecker.shown(found), Test.PAUSE_MAX.toDays()));
      this.mock = mock;
    }
  }

  /** Evaluates the mocks for the message that starts the instance. */
  MockAnswers(List<Test.Mock> mocks, TestExpressions expressions, Observation one, Usage usage)
      throws MalformedMessage, InvalidDurationException {
    this.usage = usage;
    for (Test.Mock mock : mocks) {
      Target target =
          new Target(
              mock.task(),
              mock.secret(),
              mock.request().flatMap(RequestPattern::parse),
              mock.details().call().orElse(0));
      written.computeIfAbsent(target, _ -> new ArrayList<>()).add(mock);
      answers.computeIfAbsent(target, _ -> new ArrayDeque<>()).add(answer(mock, expressions, one));
    }
  }

  private static Answer answer(Test.Mock mock, TestExpressions expressions, Observation one)
      throws MalformedMessage, InvalidDurationException {
    long millis = millis(mock, expressions, one);
    Test.Details details = mock.details();
    if (mock.answer() instanceof Test.Answer.Fault(String code)) {
      return new Answer(new byte[0], Optional.of(code), millis, details.effect(), details.lost());
    }
    Value value = expressions.answer(mock, one);
    Value given = value == Value.Missing.MISSING ? Value.Null.NULL : value;
    return new Answer(
        Json.write(given), Optional.empty(), millis, details.effect(), details.lost());
  }

  /** The value has passed JSON, where a duration is a text. */
  private static long millis(Test.Mock mock, TestExpressions expressions, Observation one)
      throws MalformedMessage, InvalidDurationException {
    if (mock.takes().isEmpty()) {
      return 0;
    }
    Value takes = expressions.value(mock.takes().get(), one);
    return Times.duration(takes instanceof Value.Text(String text) ? text : "")
        .filter(length -> !length.isNegative() && length.compareTo(Test.PAUSE_MAX) <= 0)
        .orElseThrow(() -> new InvalidDurationException(mock, takes))
        .toMillis();
  }

  @Override
  public Optional<Answer> next(String name) {
    return take(new Target(name, false, Optional.empty(), 0));
  }

  @Override
  public Optional<Answer> ofTask(String name) {
    int call = usage.calls.merge(name, 1, Integer::sum);
    return take(new Target(name, false, Optional.empty(), call)).or(() -> next(name));
  }

  @Override
  public Optional<Answer> next(WorkflowTrials.Request request) {
    return answers.keySet().stream()
        .filter(target -> target.selects(request))
        .findFirst()
        .flatMap(this::take)
        .or(() -> next(request.connection()));
  }

  @Override
  public Optional<Answer> secret(String name) {
    return take(new Target(name, true, Optional.empty(), 0));
  }

  private Optional<Answer> take(Target target) {
    usage.used.addAll(written.getOrDefault(target, List.of()));
    return Optional.ofNullable(answers.get(target))
        .map(left -> left.size() > 1 ? left.remove() : left.getFirst());
  }
}
