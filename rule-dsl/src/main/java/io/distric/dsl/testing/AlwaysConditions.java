package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.story.StoryPaths;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Evaluates the conditions of {@code always} at the end of a story. */
record AlwaysConditions(PlayedStory story, StoryEffects effects) {

  private static final int VALUE_LENGTH_MAX = 200;

  /** Returns a failure if a workflow that the condition reads could not go on. */
  Optional<Failure> incomplete(Expectation.Always always) {
    List<String> names = ReadPaths.of(always.condition()).stream().map(StoryPaths::name).toList();
    return story.incompleteFor(
        always.span(), id -> names.stream().anyMatch(it -> it.startsWith(id + ".")));
  }

  /** Returns a failure with the values that the condition has read, unless it is true. */
  Optional<Failure> check(Expectation.Always always) {
    LinkedHashMap<String, Value> message = new LinkedHashMap<>();
    Set<String> details = new LinkedHashSet<>();
    Map<String, Supplier<Value>> values = values();
    for (Expr.Path path : ReadPaths.of(always.condition())) {
      List<String> names = new ArrayList<>();
      for (Expr.Segment segment : path.segments()) {
        names.add(segment instanceof Expr.Segment.Name(String name) ? name : "");
        Supplier<Value> known = values.get(String.join(".", names));
        if (known != null) {
          Value value = known.get();
          put(message, names, value);
          details.add(
              String.join(".", names)
                  + " is "
                  + ExpressionPrinter.shortened(Json.text(value), VALUE_LENGTH_MAX));
        }
      }
    }
    try {
      if (story.expressions().holds(always, new Value.Fields(message), story.script().end())) {
        return Optional.empty();
      }
    } catch (MalformedMessage e) {
      details.add("these values exceed the limits of a message: " + e.getMessage());
    }
    String sentence = "expected always " + ExpressionPrinter.print(always.condition());
    return Optional.of(new Failure(always.span(), sentence, List.copyOf(details)));
  }

  private Map<String, Supplier<Value>> values() {
    Map<String, Supplier<Value>> values = new HashMap<>();
    values.put(Expectation.Always.REPLIES, this::replies);
    Set<String> steps = new HashSet<>(TaskFacts.of(story.script().model()).keySet());
    for (Workflow workflow : story.script().model().workflows()) {
      workflow.allSteps().forEach(step -> steps.add(workflow.id() + "." + step.id()));
      for (Test.Ending ending : Test.Ending.values()) {
        values.put(workflow.id() + "." + ending.word(), () -> instances(workflow.id(), ending));
      }
    }
    for (String step : steps) {
      values.put(step + ".effect_stands", () -> Value.Bool.of(!effects.standing(step).isEmpty()));
      values.put(
          step + ".effects",
          () -> new Value.Items(effects.standing(step).stream().map(Call::params).toList()));
      values.put(step + ".runs", () -> runs(step));
    }
    return values;
  }

  private Value replies() {
    return new Value.Items(
        story.script().evaluated().stream().<Value>flatMap(it -> it.reply().stream()).toList());
  }

  private Value instances(String workflow, Test.Ending ending) {
    return Value.Num.of(
        story.runs().stream()
            .filter(it -> it.workflow().equals(workflow))
            .filter(it -> ending == Test.Ending.STARTED || ending == it.ending())
            .count());
  }

  private Value runs(String step) {
    return Value.Num.of(
        story.runs().stream()
            .filter(it -> !it.child())
            .flatMap(it -> it.steps().stream())
            .filter(it -> it.name().equals(step))
            .count());
  }

  private static void put(Map<String, Value> fields, List<String> path, Value value) {
    if (path.size() == 1) {
      fields.put(path.getFirst(), value);
      return;
    }
    LinkedHashMap<String, Value> inner = new LinkedHashMap<>();
    if (fields.get(path.getFirst()) instanceof Value.Fields known) {
      inner.putAll(known.fields());
    }
    put(inner, path.subList(1, path.size()), value);
    fields.put(path.getFirst(), new Value.Fields(inner));
  }
}
