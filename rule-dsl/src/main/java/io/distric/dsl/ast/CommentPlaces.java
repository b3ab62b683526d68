package io.distric.dsl.ast;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the places of a declaration that can have comments, such as {@code when} or {@code
 * actions/1}. {@link Comments} describes the format of a place.
 */
public final class CommentPlaces {

  /** In YAML, a comment before such a step stands before its only key. */
  private static final Pattern KEY_OF_BLOCK = Pattern.compile(".*/\\d+/(steps|parallel)");

  private CommentPlaces() {}

  /** The places of a declaration, beginning with the declaration itself. */
  public static SequencedSet<String> of(Commented<?> declaration) {
    SequencedSet<String> places = new LinkedHashSet<>();
    places.add(Comments.SELF);
    switch (declaration) {
      case Schema schema -> fields("fields/", schema.fields(), places);
      case Rule rule -> rule(rule, places);
      case Chain chain -> {
        places.add("mode");
        each("edges/", chain.edges(), places);
      }
      case Workflow workflow -> workflow(workflow, places);
      case Test test -> {
        test.at().ifPresent(_ -> places.add("at"));
        each("rows/", test.rows(), places);
        each("given/", test.givens(), places);
        each("mocks/", test.mocks(), places);
        each("expect/", test.expectations(), places);
      }
      case Configured configured -> configured.settings().forEach(it -> places.add(it.place()));
      case Decision decision -> {
        decision.dmn().flatMap(DmnSource::engine).ifPresent(_ -> places.add("engine"));
        decision.sheet().ifPresent(_ -> places.add("sheet"));
        places.addAll(List.of("when", "then", "hit"));
        each("rows/", decision.rows(), places);
      }
      case TrainedModel model -> model.inputs().forEach(it -> places.add("inputs/" + it.key()));
      case Table _, Macro _, Schedule _ -> {}
    }
    return places;
  }

  /** The places of the steps of a workflow, by their ids. */
  public static Map<String, String> ofSteps(Workflow workflow) {
    StepPlaces steps = new StepPlaces(workflow, new LinkedHashSet<>(), new HashMap<>());
    steps.list(workflow.stepsKey(), workflow.body());
    workflow.onFailure().ifPresent(failure -> steps.body("on_failure", failure.steps()));
    return steps.byId();
  }

  private static void rule(Rule rule, SequencedSet<String> places) {
    rule.on().ifPresent(_ -> places.add("on"));
    // A clause with a comment is printed even if it has its default value.
    places.addAll(Clause.KEYS_WITH_DEFAULT);
    if (!rule.tags().isEmpty()) {
      places.add("tags");
    }
    rule.lets().forEach(let -> places.add("let/" + let.key()));
    rule.when().ifPresent(_ -> places.add("when"));
    each("except/", rule.excepts(), places);
    each("actions/", rule.effects(), places);
  }

  private static void workflow(Workflow workflow, SequencedSet<String> places) {
    if (!workflow.inputs().isEmpty()) {
      places.add("input");
      fields("input/", workflow.inputs(), places);
    }
    workflow.key().ifPresent(_ -> places.add("key"));
    if (!workflow.labels().isEmpty()) {
      places.add("labels");
    }
    if (workflow.allow().restricts() || workflow.readers().isPresent()) {
      places.add("allow");
    }
    if (!workflow.configuration().isEmpty()) {
      places.add("configuration");
    }
    if (!workflow.taskDefaults().equals(Options.NONE)) {
      places.add("defaults");
    }
    if (workflow.isOrdered()) {
      places.add("steps");
    }
    StepPlaces steps = new StepPlaces(workflow, places, new HashMap<>());
    steps.list(workflow.stepsKey(), workflow.body());
    workflow
        .onFailure()
        .ifPresent(
            failure -> {
              places.add("on_failure");
              steps.body("on_failure", failure.steps());
            });
    if (!workflow.output().isEmpty()) {
      places.add("output");
    }
    if (!workflow.state().isEmpty()) {
      places.add("state");
    }
  }

  /**
   * Moves each comment to a place that can have one: its own, else the first place inside it, else
   * the nearest enclosing one.
   */
  public static Comments place(Map<String, List<String>> found, SequencedSet<String> places) {
    Map<String, List<String>> placed = new TreeMap<>();
    found.forEach((at, lines) -> placed.merge(nearest(at, places), lines, CommentPlaces::joined));
    return Comments.of(placed);
  }

  /** Joins two lists of lines. */
  public static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static String nearest(String at, SequencedSet<String> places) {
    if (places.contains(at)) {
      return at;
    }
    for (String place : places) {
      if (place.startsWith(at + "/") && !KEY_OF_BLOCK.matcher(at).matches()) {
        return place;
      }
    }
    String up = at;
    while (!places.contains(up)) {
      up = up.substring(0, Math.max(0, up.lastIndexOf('/')));
    }
    return up;
  }

  /** Adds the fields. In YAML, the key of an optional field ends with a question mark. */
  private static void fields(String place, List<Schema.Field> fields, SequencedSet<String> places) {
    fields.forEach(f -> places.add(place + f.name() + (f.optional() ? "?" : "")));
  }

  private static void each(String place, List<?> elements, SequencedSet<String> places) {
    for (int i = 0; i < elements.size(); i++) {
      places.add(place + i);
    }
  }

  /** Adds the places of the steps of a workflow. */
  private record StepPlaces(
      Workflow workflow, SequencedSet<String> places, Map<String, String> byId) {

    /** Adds the steps of a loop, a case or another block whose key depends on the form. */
    void body(String at, List<Step> steps) {
      list(at + "/" + workflow.stepsKey(), steps);
    }

    void list(String place, List<Step> steps) {
      for (int i = 0; i < steps.size(); i++) {
        step(place + "/" + i, steps.get(i));
      }
    }

    private void step(String at, Step step) {
      byId.put(step.id(), at);
      places.add(at);
      switch (step) {
        case Step.Switch choice -> {
          for (int j = 0; j < choice.cases().size(); j++) {
            places.add(at + "/cases/" + j);
            body(at + "/cases/" + j, choice.cases().get(j).steps());
          }
          otherwise(at, choice.otherwise());
        }
        case Step.Foreach loop -> body(at, loop.steps());
        case Step.Repeat loop -> {
          loop.values().forEach(carry -> places.add(at + "/carry/" + carry.name()));
          body(at, loop.steps());
          loop.reply().ifPresent(_ -> places.add(at + "/reply"));
        }
        case Step.Wait pause -> pause.inside().forEach(it -> list(at + "/while", it));
        case Control.Sequence chain -> body(at, chain.steps());
        case Control.Parallel fork -> list(at + "/parallel", fork.branches());
        case Control.If choice -> {
          for (int j = 0; j < choice.branches().size(); j++) {
            String branch = j == 0 ? at : at + "/else_if/" + (j - 1);
            places.add(branch);
            list(branch + "/then", choice.branches().get(j).steps());
          }
          otherwise(at, choice.otherwise());
        }
        case Control.OnTimeout timed -> {
          step(at, timed.pause());
          places.add(at + "/on_timeout");
          list(at + "/on_timeout", timed.steps());
        }
        case Control.OnRefusal handled -> {
          step(at, handled.task());
          places.add(at + "/on_refusal");
          list(at + "/on_refusal", handled.steps());
        }
        case Step.Task _, Step.Child _, Step.Detached _, Step.Fail _, Step.Finish _ -> {}
        case Control.Continue _, Control.Commit _ -> {}
      }
    }

    private void otherwise(String at, List<Step> steps) {
      if (!steps.isEmpty()) {
        places.add(at + "/else");
      }
      list(at + (workflow.isOrdered() ? "/else" : "/else/tasks"), steps);
    }
  }
}
