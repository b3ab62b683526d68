package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.LastingEffects;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.WorkflowTrials.Refusal;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The messages of a test, and what its workflows have done. */
record PlayedStory(TestScript script, TestExpressions expressions, WorkflowTrials.Story story) {

  /** Maximum number of details of a failure. */
  static final int SHOWN_MAX = 20;

  /** Finds the workflow and the task in the error of an instance that has kept its effects. */
  private static final Pattern LASTING =
      Pattern.compile("the undos of '([^']+)' stop at the point of no return: '([^']+)'");

  /** An expected time that is neither a duration nor a timestamp. */
  static final class InvalidTimeException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidTimeException(Value found) {
      super(
          ExpectationChecker.shown(found)
              + " is no time; write the time since the beginning of the test, such as 3d, or a"
              + " timestamp");
    }
  }

  List<Run> runs() {
    return story.runs();
  }

  /** Evaluates the values of an expectation for the message that has started an instance. */
  Value.Fields expected(Expectation expectation, Run run) throws MalformedMessage {
    return expressions.expected(expectation, script.seen().get(run.message()));
  }

  /** Evaluates the expected labels of a task for the message that has started an instance. */
  Map<String, Value> labels(Expectation.Task task, Run run) throws MalformedMessage {
    Map<String, Value> labels = new LinkedHashMap<>();
    for (Expr.Entry label : task.labels()) {
      labels.put(label.key(), expressions.value(label.value(), script.seen().get(run.message())));
    }
    return labels;
  }

  Value expectedState(Expectation.Ended ended, Run run) throws MalformedMessage {
    return expressions.expectedState(ended, script.seen().get(run.message()));
  }

  /** Returns a failure for each request that was refused but should not be, and the reverse. */
  List<Failure> refusals() {
    Map<Integer, Refusal> byMessage = new LinkedHashMap<>();
    story.refusals().forEach(refusal -> byMessage.putIfAbsent(refusal.message(), refusal));
    for (int position : script.givens().keySet()) {
      script
          .refusal(position)
          .ifPresent(it -> byMessage.put(position, new Refusal(position, false, it.sentence())));
    }
    Map<Test.Given, Failure> failures = new LinkedHashMap<>();
    script
        .givens()
        .forEach(
            (position, given) ->
                fault(given, Optional.ofNullable(byMessage.get(position)))
                    .ifPresent(
                        why ->
                            failures.putIfAbsent(given, new Failure(given.span(), why, notes()))));
    return List.copyOf(failures.values());
  }

  /** Returns whether the request at a position was refused but should not be, or the reverse. */
  boolean isMisjudged(int position, Test.Given given) {
    return fault(
            given, story.refusals().stream().filter(it -> it.message() == position).findFirst())
        .isPresent();
  }

  private static Optional<String> fault(Test.Given given, Optional<Refusal> refusal) {
    if (refusal.isEmpty()) {
      return Optional.of("expected a refusal, but nothing was refused")
          .filter(_ -> given.refused());
    }
    if (refusal.get().unmatched()) {
      return Optional.of(refusal.get().why());
    }
    return given.refused() || given.direct().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "this request was refused: "
                + refusal.get().why()
                + ". To expect this, add refused: true");
  }

  /**
   * Returns the lost signals of the workflows that have an instance, because a test runs only those
   * that it needs. An instance that could not go on might have used its signals. A refusal that the
   * test expects is no loss.
   */
  List<WorkflowTrials.Unused> unused() {
    return story.unused().stream()
        .filter(
            lost -> lost.refused().map(script.givens()::get).filter(Test.Given::refused).isEmpty())
        .filter(lost -> runs().stream().anyMatch(run -> run.workflow().equals(lost.workflow())))
        .filter(lost -> incompleteFor(Span.NONE, lost.workflow()::equals).isEmpty())
        .toList();
  }

  /** Returns a warning for each unexpected refusal of a message, and those of the workflows. */
  List<String> warnings() {
    Stream<String> refused =
        script.givens().entrySet().stream()
            .filter(given -> !given.getValue().refused())
            .flatMap(given -> script.refusal(given.getKey()).stream())
            .map(
                it ->
                    "a message was refused: %s. To expect this, add with { refused: true }"
                        .formatted(it.sentence()));
    return Stream.concat(refused.distinct().limit(SHOWN_MAX), story.warnings().stream()).toList();
  }

  /** Returns advice for each task that has kept an instance from running its undos. */
  List<String> pointsOfNoReturn() {
    return runs().stream()
        .filter(
            run ->
                run.recorded().troubles().stream()
                    .anyMatch(WorkflowTrials.Trouble::isPreventedUndo))
        .flatMap(
            run ->
                run.trial() instanceof Trial.Ended ended ? ended.error().stream() : Stream.empty())
        .flatMap(error -> LASTING.matcher(error.sentence()).results())
        .map(
            it ->
                "'%s' is a point of no return of workflow '%s'; %s"
                    .formatted(it.group(2), it.group(1), LastingEffects.remedy(it.group(2))))
        .distinct()
        .limit(SHOWN_MAX)
        .toList();
  }

  /** Returns a sentence for each task about whose effect the engine is wrong. */
  List<String> disputes() {
    StoryEffects effects = effects();
    return runs().stream()
        .filter(run -> !run.child() && run.trial() instanceof Trial.Ended)
        .flatMap(run -> effects.disputed(withoutDetached(run), run.recorded()).stream())
        .map(
            it ->
                (it.stands()
                        ? "task '%s' has had its effect, but the engine has recorded none"
                        : "task '%s' has had no effect, but the engine has recorded one")
                    .formatted(it.step().name()))
        .distinct()
        .limit(SHOWN_MAX)
        .toList();
  }

  /** A detached workflow has a record of its own. */
  private List<WorkflowTrials.StepRun> withoutDetached(Run run) {
    Function<String, Optional<Workflow>> find =
        id -> script.model().workflows().stream().filter(it -> it.id().equals(id)).findFirst();
    Set<String> children =
        find.apply(run.workflow()).map(it -> WorkflowCalls.reachable(it, find)).orElse(Set.of());
    return run.steps().stream()
        .filter(it -> it.workflow().equals(run.workflow()) || children.contains(it.workflow()))
        .toList();
  }

  /** Returns a sentence for each signal that no instance has got, and each fault of a condition. */
  List<String> notes() {
    return story.notes().stream().distinct().limit(SHOWN_MAX).toList();
  }

  /**
   * Returns a failure if a workflow could not go on at or before a time. Nobody knows then what
   * else would have happened, so nothing can be counted.
   */
  Optional<Failure> incomplete(Span span, long until) {
    return incomplete(span, run -> run.until() <= until && script.canAffectTest(run));
  }

  /** Returns a failure if an instance could not go on that might have run one of some workflows. */
  Optional<Failure> incompleteFor(Span span, Predicate<String> workflows) {
    return incomplete(span, run -> script.canAffectRules(run) || script.canStart(run, workflows));
  }

  StoryEffects effects() {
    return new StoryEffects(TaskFacts.of(script.model()), runs());
  }

  /** Returns a failure if a workflow could not go on that might have made other rules match. */
  Optional<Failure> incompleteForRules(Span span) {
    return incomplete(span, script::canAffectRules);
  }

  private Optional<Failure> incomplete(Span span, Predicate<Run> counts) {
    for (Run run : runs()) {
      if (run.trial() instanceof Trial.Refused(String why) && counts.test(run)) {
        return Optional.of(couldNotRun(span, run, why));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a failure if a workflow has no instance, unless the test expects that. An expectation
   * of nothing would otherwise pass because of a mistake in a message.
   */
  Optional<Failure> unstarted(Span span, String workflow) {
    if (runs().stream().map(Run::workflow).anyMatch(workflow::equals)
        || script.expectsNoStart(workflow)) {
      return Optional.empty();
    }
    String sentence =
        "this proves nothing, because no instance of workflow '%s' has started; if that is right, add expect no workflow %s"
            .formatted(workflow, workflow);
    return Optional.of(new Failure(span, sentence, notes()));
  }

  static Failure couldNotRun(Span span, Run run, String why) {
    return new Failure(span, "workflow '" + run.workflow() + "' could not run: " + why, List.of());
  }

  /** Says why an instance that should end stays open. */
  static String stuck(Run run) {
    return "it does not end: no task runs, and no signal or time is due; check what its steps wait"
        + " for. Started steps: "
        + ran(run, Long.MAX_VALUE);
  }

  /**
   * Returns the steps that have started until a time. Those of children are {@code WORKFLOW.TASK}.
   */
  static List<String> ran(Run run, long until) {
    return run.steps().stream()
        .filter(it -> it.at() <= until)
        .map(
            it ->
                it.workflow().equals(run.workflow()) ? it.step() : it.workflow() + "." + it.step())
        .distinct()
        .toList();
  }

  /** Evaluates an expected time, or a list of them. */
  List<Long> times(Expr expected) throws MalformedMessage, InvalidTimeException {
    Value value = expressions.value(expected, script.begin());
    List<Long> times = new ArrayList<>();
    for (Value each : value instanceof Value.Items(var all) ? all : List.of(value)) {
      times.add(millis(each));
    }
    return times;
  }

  /** Evaluates one expected time. */
  long time(Expr expected) throws MalformedMessage, InvalidTimeException {
    return millis(expressions.value(expected, script.begin()));
  }

  /** The values have passed JSON, where times and durations are texts. */
  private long millis(Value time) throws InvalidTimeException {
    String text = time instanceof Value.Text(String written) ? written : "";
    return Times.duration(text)
        .filter(length -> length.compareTo(Test.PAUSE_MAX.multipliedBy(10)) <= 0)
        .map(length -> script.begin() + length.toMillis())
        .or(() -> Times.instant(text).map(Instant::toEpochMilli))
        .orElseThrow(() -> new InvalidTimeException(time));
  }

  /** Returns a time as the duration since the beginning of the test. */
  String shown(long time) {
    return Times.spell(Duration.ofMillis(time - script.begin()));
  }

  /** Returns a number with its noun, such as {@code no run} or {@code 2 runs}. */
  static String count(int times, String noun) {
    return switch (times) {
      case 0 -> "no " + noun;
      case 1 -> "1 " + noun;
      default -> times + " " + noun + "s";
    };
  }
}
