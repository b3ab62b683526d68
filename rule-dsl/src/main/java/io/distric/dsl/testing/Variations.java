package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Confined to one thread. Plays variations of one test, without compiling anything again. */
public final class Variations {

  private final Function<Test, TestScript> scripts;
  private final TestExpressions expressions;
  private final WorkflowTrials trials;

  Variations(
      Function<Test, TestScript> scripts, TestExpressions expressions, WorkflowTrials trials) {
    this.scripts = scripts;
    this.expressions = expressions;
    this.trials = trials;
  }

  /**
   * Runs all workflows, and checks only {@code always}.
   *
   * @param variation its messages and mocks are objects of the test, or {@link LiteralValues}
   * @param stepsMax maximum number of steps of the engine after each message
   */
  public Playback play(Test variation, int stepsMax) {
    TestScript script = scripts.apply(variation);
    StepLimit limit = new StepLimit(stepsMax);
    script.playAsVariation(limit);
    PlayedStory story = new PlayedStory(script, expressions, trials.run(script));
    // Nothing can be said about a story that has ended before its last message.
    boolean isBroken = script.fault().isPresent() || script.nextTime() != Long.MAX_VALUE;
    Set<String> unknown =
        script.model().workflows().stream()
            .map(Workflow::id)
            .filter(id -> isBroken || story.incompleteFor(Span.NONE, id::equals).isPresent())
            .collect(Collectors.toSet());
    AlwaysConditions conditions = new AlwaysConditions(story, story.effects());
    Map<Expectation.Always, Failure> violations = new LinkedHashMap<>();
    for (Expectation expectation : variation.expectations()) {
      if (expectation instanceof Expectation.Always always
          && !isBroken
          && conditions.incomplete(always).isEmpty()) {
        conditions.check(always).ifPresent(failure -> violations.put(always, failure));
      }
    }
    List<Playback.Message> messages =
        script.givens().entrySet().stream()
            .filter(it -> it.getKey() < script.seen().size())
            .map(it -> message(story, it.getKey(), it.getValue()))
            .toList();
    return new Playback(
        messages,
        story.runs(),
        conditions.effects(),
        story.story().dropped(),
        story.unused(),
        violations,
        script.usedMocks(),
        unknown,
        limit.total(),
        limit.longest(),
        limit.isReached());
  }

  private static Playback.Message message(PlayedStory story, int position, Test.Given given) {
    Observation one = story.script().seen().get(position);
    Set<String> rules = new LinkedHashSet<>();
    Map<String, Value.Fields> inputs = new LinkedHashMap<>();
    for (Observation.Sent run : one.runs()) {
      rules.add(run.rule());
      inputs.put(run.name(), run.data());
    }
    one.signals().forEach(it -> rules.add(it.ruleId()));
    one.cancels().forEach(it -> rules.add(it.ruleId()));
    return new Playback.Message(
        position,
        one.now(),
        (Value.Fields) Json.trusted(one.message()),
        given.direct().isEmpty() ? List.copyOf(rules) : List.of(),
        inputs,
        one.signals(),
        one.cancels(),
        one.reply(),
        story.isMisjudged(position, given));
  }
}
