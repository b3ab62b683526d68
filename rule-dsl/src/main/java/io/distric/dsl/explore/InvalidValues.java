package io.distric.dsl.explore;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.story.StoryPaths;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The check {@code invalid}: an invalid message must act like the valid one, or have no effect.
 *
 * @param valid the message before it was spoiled
 */
record InvalidValues(
    Application application, Experiment experiment, Change.Spoiled change, Playback.Message valid) {

  private static final Pattern NULL = Pattern.compile("(?<![a-z])null(?![a-z])");

  static List<Harm> check(Application application, Experiment experiment, Change.Spoiled change) {
    return experiment
        .expected()
        .message(change.beat())
        .filter(it -> !application.rules(it).isEmpty())
        .map(it -> new InvalidValues(application, experiment, change, it).harms())
        .orElse(List.of());
  }

  private List<Harm> harms() {
    Played played = experiment.played();
    Played expected = experiment.expected();
    Playback.Message invalid = played.message(change.beat()).orElse(null);
    if (invalid == null || isAllowedInput(invalid) || goesToHandler(invalid)) {
      return List.of();
    }
    List<Harm> harms = new ArrayList<>();
    for (TaskFacts task : application.tasks()) {
      if (task.handlesFailure()
          || !played.knows(task.workflow().id())
          || !expected.knows(task.workflow().id())) {
        continue;
      }
      int surplus = played.standing(task.name()) - expected.standing(task.name());
      if (change.isCorrected()) {
        if (surplus < 0 && !isHandled(task)) {
          harms.add(
              harm(
                  task,
                  played.calls(task.name()).isEmpty() ? 3 : 5,
                  "The correction does not help: the effect of task '%s' is lost."
                      .formatted(task.name()),
                  Harm.effectsAsIn(expected, task)));
        }
      } else if (!played.calls(task.name()).isEmpty()) {
        diverted(task, surplus).or(() -> reached(task)).ifPresent(harms::add);
      }
    }
    return harms;
  }

  /** An optional input may lack its value. */
  private boolean isAllowedInput(Playback.Message invalid) {
    for (Map.Entry<String, Value.Fields> start : invalid.inputs().entrySet()) {
      Value before = valid.inputs().getOrDefault(start.getKey(), start.getValue());
      List<Schema.Field> inputs =
          application.workflow(start.getKey()).map(Workflow::inputs).orElse(List.of());
      for (List<String> path : MessageFields.leaves(before)) {
        Value value = MessageFields.at(start.getValue(), path);
        if (!value.equals(MessageFields.at(before, path))
            && MessageFields.declared(inputs, path)
                .filter(
                    it ->
                        it.type() == Schema.Type.Scalar.ANY
                            || (isAbsent(value) && (it.optional() || it.fallback().isPresent())))
                .isPresent()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A rule that asks for {@code is_valid()}, and acts only on the invalid message, is meant for it.
   */
  private boolean goesToHandler(Playback.Message invalid) {
    return application.rules(invalid).stream()
        .filter(it -> !valid.rules().contains(it.id()))
        .flatMap(it -> it.when().stream())
        .flatMap(it -> SubExpressions.deep(it).stream())
        .anyMatch(
            it ->
                it instanceof Expr.Unary(_, Expr.Call call, _)
                    && call.function().equals("is_valid"));
  }

  private Played absent() {
    return experiment.stage().play(experiment.reference().without(Set.of(change.beat())));
  }

  private Optional<Harm> diverted(TaskFacts task, int surplus) {
    Played played = experiment.played();
    Played expected = experiment.expected();
    if (experiment.depth() > 1
        || surplus < 0
        || played.course().equals(expected.course())
        || !absent().knows(task.workflow().id())
        || played.standing(task.name()) <= absent().standing(task.name())) {
      return Optional.empty();
    }
    Expectation nothing = Harm.effectsAsIn(absent(), task);
    for (StepRun wait : waitsOnlyIn(expected, played)) {
      if (guards(wait, task)) {
        return Optional.of(
            harm(
                task,
                0,
                "Task '%s' has its effect without the wait '%s'."
                    .formatted(task.name(), wait.name()),
                nothing));
      }
    }
    boolean isOtherBranch =
        surplus > 0
            && expected.instances(task.workflow().id(), Test.Ending.STARTED) > 0
            && waitsOnlyIn(played, expected).isEmpty()
            && !isHandled(task)
            && expected.calls(task.name()).isEmpty();
    return isOtherBranch
        ? Optional.of(
            harm(
                task,
                2,
                "Task '%s' has an effect that it does not have for the valid message."
                    .formatted(task.name()),
                nothing))
        : Optional.empty();
  }

  private List<StepRun> waitsOnlyIn(Played one, Played other) {
    return one.steps()
        .filter(it -> application.signalWait(it).isPresent())
        .filter(it -> other.steps().noneMatch(step -> step.name().equals(it.name())))
        .toList();
  }

  /** Returns whether a task, or its like in another workflow, is written behind a wait. */
  private boolean guards(StepRun wait, TaskFacts task) {
    return application.workflow(wait.workflow()).orElseThrow().allSteps().stream()
        .dropWhile(it -> !it.id().equals(wait.step()))
        .anyMatch(
            it ->
                it instanceof Step.Task later
                    && (wait.workflow().equals(task.workflow().id())
                        ? later.id().equals(task.id())
                        : later.type().equals(task.type())
                            && constants(later.params()).equals(constants(task.params()))));
  }

  private static List<Expr.Entry> constants(List<Expr.Entry> params) {
    return params.stream().filter(it -> it.value() instanceof Expr.Literal).toList();
  }

  private Optional<Harm> reached(TaskFacts task) {
    List<Value> usual =
        experiment.expected().calls(task.name()).stream().map(Call::params).toList();
    if (usual.isEmpty()) {
      return Optional.empty();
    }
    for (Call call :
        experiment.played().effects().all().stream()
            .filter(it -> it.task().equals(task.name()))
            .toList()) {
      for (List<String> path : MessageFields.leaves(usual.getFirst())) {
        Value value = MessageFields.at(call.params(), path);
        if (usual.stream().allMatch(it -> isSpoiled(value, MessageFields.at(it, path)))
            && !(isAbsent(value) && isHandled(task))) {
          return Optional.of(reached(task, call, path));
        }
      }
    }
    return Optional.empty();
  }

  private Harm reached(TaskFacts task, Call call, List<String> path) {
    Value value = MessageFields.at(call.params(), path);
    String name = String.join(".", path);
    String sentence =
        "Task '"
            + task.name()
            + (value == Value.Missing.MISSING
                ? "' runs without '" + name + "'."
                : "' runs with " + name + ": " + Json.text(value) + ".");
    if (!experiment.played().effects().stands(call)) {
      TaskFacts undo =
          application.task(task.workflow().id() + "." + task.owner().undo().orElseThrow().id());
      return harm(task, 4, sentence, Harm.effectsAsIn(absent(), undo));
    }
    if (value == Value.Missing.MISSING) {
      return harm(task, 3, sentence, Harm.effectsAsIn(absent(), task));
    }
    List<Expr.Entry> params =
        LiteralValues.map(MessageFields.with(Value.Missing.MISSING, path, value)).entries();
    return harm(
        task, value instanceof Value.Items ? 4 : 1, sentence, Harm.effects(task, params, 0));
  }

  private boolean isSpoiled(Value value, Value usual) {
    return switch (value) {
      case Value.Text(String text) when usual instanceof Value.Text(String other) ->
          showsInvalid(text) && !showsInvalid(other);
      case Value.Items(var items) when usual instanceof Value.Items(var others) ->
          IntStream.range(0, Math.min(items.size(), others.size()))
              .anyMatch(i -> isSpoiled(items.get(i), others.get(i)));
      case Value.Fields _ when usual instanceof Value.Fields ->
          MessageFields.leaves(usual).stream()
              .anyMatch(it -> isSpoiled(MessageFields.at(value, it), MessageFields.at(usual, it)));
      default -> !isAbsent(usual) && value.getClass() != usual.getClass();
    };
  }

  private boolean showsInvalid(String text) {
    Value sent = MessageFields.at(invalid().fields(), change.field());
    return NULL.matcher(text).find()
        || (sent instanceof Value.Items && text.contains(Json.text(sent)));
  }

  private Playback.Message invalid() {
    return experiment.played().message(change.beat()).orElseThrow();
  }

  private static boolean isAbsent(Value value) {
    return value == Value.Missing.MISSING || value == Value.Null.NULL;
  }

  /**
   * Returns whether the author reads the field with {@code ??} or {@code is}, and so expects a gap.
   */
  private boolean isHandled(TaskFacts task) {

    return Stream.concat(
            WorkflowConstants.expressions(task.workflow()).stream(),
            application.rules(valid).stream()
                .flatMap(it -> SubExpressions.of(it, _ -> true).stream()))
        .flatMap(it -> SubExpressions.deep(it).stream())
        .flatMap(
            it ->
                switch (it) {
                  case Expr.Is test -> Stream.of(test.operand());
                  case Expr.Binary(var operator, Expr left, _, _)
                      when operator == Expr.BinaryOperator.COALESCE ->
                      Stream.of(left);
                  default -> Stream.empty();
                })
        .flatMap(it -> ReadPaths.of(it).stream())
        .anyMatch(it -> readsField(MessageFields.names(it), task.workflow()));
  }

  /** Inputs are compared by their values, because a rule can rename a field. */
  private boolean readsField(List<String> path, Workflow workflow) {
    Value before = valid.inputs().get(workflow.id());
    Value after = invalid().inputs().get(workflow.id());
    if (path.getFirst().equals("input") && before != null && after != null) {
      List<String> input = path.subList(1, path.size());
      Value usual = MessageFields.at(before, input);
      return !(usual instanceof Value.Fields) && !usual.equals(MessageFields.at(after, input));
    }
    return valid.fields().fields().containsKey(path.getFirst())
            && workflow.allSteps().stream().noneMatch(it -> it.id().equals(path.getFirst()))
        ? path.equals(change.field())
        : path.getLast().equals(change.field().getLast());
  }

  private Harm harm(TaskFacts task, int rank, String sentence, Expectation expectation) {
    Rule rule = application.rule(valid, task.workflow().id()).orElseThrow();
    String message = rule.on().or(() -> match(rule)).orElse(rule.id());
    return new Harm(
        new Harm.Cause(Check.INVALID, message),
        Harm.Subject.of(rule, task, rank),
        sentence,
        cure(rule),
        List.of(expectation));
  }

  private String cure(Rule rule) {
    Schema schema = application.schema(rule).orElse(null);
    if (schema == null) {
      String name =
          Stream.of(rule.id().split("[^A-Za-z]+"))
              .filter(it -> !it.isEmpty())
              .map(it -> it.substring(0, 1).toUpperCase(Locale.ROOT) + it.substring(1))
              .collect(Collectors.joining());
      return "let nodes refuse it: write 'on %1$s' in the rule, and declare message %1$s match %2$s %3$s"
          .formatted(
              name.isEmpty() ? "Checked" : name,
              match(rule).orElseGet(this::presence),
              MessageFields.type(valid.fields()));
    }
    List<String> changes = new ArrayList<>();
    if (!schema.isMessage()) {
      changes.add(
          "write 'message %s' in place of 'schema %s', so that nodes refuse it"
              .formatted(schema.name(), schema.name()));
    }
    if (MessageFields.declared(schema.fields(), change.field()).isEmpty()) {
      changes.add(
          "add %s: %s to '%s'"
              .formatted(
                  String.join(".", change.field()),
                  MessageFields.type(MessageFields.at(valid.fields(), change.field())),
                  schema.name()));
    }
    return changes.isEmpty()
        ? "give '%s' a stricter type in '%s'"
            .formatted(String.join(".", change.field()), schema.name())
        : String.join(", and ", changes);
  }

  /**
   * Returns the first comparison of a field with a text, by which the rule recognizes its messages.
   */
  private Optional<String> match(Rule rule) {
    return rule.when().stream()
        .flatMap(it -> it.operands(Expr.BinaryOperator.AND).stream())
        .filter(
            it ->
                it
                        instanceof
                        Expr.Binary(var operator, Expr.Path path, Expr.Literal(Value.Text _, _), _)
                    && operator == Expr.BinaryOperator.EQUAL
                    && valid.fields().fields().containsKey(path.head())
                    && !StoryPaths.name(path).equals(String.join(".", change.field())))
        .findFirst()
        .map(ExpressionPrinter::print);
  }

  private String presence() {
    return MessageFields.leaves(valid.fields()).stream()
        .filter(it -> !it.equals(change.field()))
        .findFirst()
        .map(
            it ->
                new Expr.Path(
                    it.stream().<Expr.Segment>map(Expr.Segment.Name::new).toList(), Span.NONE))
        .map(it -> ExpressionPrinter.path(it) + " is present")
        .orElse("…");
  }
}
