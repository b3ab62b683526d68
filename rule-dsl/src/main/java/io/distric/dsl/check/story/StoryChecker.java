package io.distric.dsl.check.story;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.SignalChecker;
import io.distric.dsl.check.workflow.StepNames;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.RequestPattern;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks the senders and direct requests of a test, and what it expects of instances and steps. An
 * unknown name in an expectation of nothing is an error, because the test would always pass.
 */
record StoryChecker(
    Model model,
    DeclaredNames declared,
    ExpressionChecker expressions,
    ItemDiagnostics diagnostics) {

  /** The parts of a request to which its connection adds nothing. */
  private static final List<String> CONTENTS = List.of("body", "form");

  private static final String REMOVE = "correct the name, or remove the expectation";

  void check(Test.Given given) {
    Span span = given.span();
    if (given.endpoint().isPresent() && !given.roles().isEmpty()) {
      wrong(
          span,
          "a message with 'from' has the roles of that sender, and no others",
          "remove 'roles' or 'from'");
    }
    if (given.endpoint().isPresent() && given.sender().isPresent()) {
      wrong(span, "a message with 'from' cannot have another sender", "remove 'sender' or 'from'");
    } else if (given.sender().filter(name -> name.isEmpty() || name.startsWith("/")).isPresent()) {
      wrong(
          span,
          "no client can have the name '" + given.sender().get() + "'",
          "write a name such as \"ann\"; for an endpoint, write given from NAME");
    }
    if (given.together() && !given.after().isZero()) {
      wrong(span, "a 'given' with 'together' cannot have a pause", "remove 'after' or 'together'");
    }
    switch (given.direct().orElse(null)) {
      case null -> {}
      case Test.Direct.Start(String id) ->
          workflow(id, span).ifPresent(it -> checkInput(it, given));
      case Test.Direct.Scheduled(String id) ->
          isKnown(
              id,
              model.schedules().stream().map(Schedule::id).toList(),
              span,
              "there is no schedule");
      case Test.Direct.Operation it -> {
        it.key().ifPresent(expressions::kind);
        var _ = workflow(it.workflow(), span);
      }
      case Test.Direct.Signal signal -> {
        signal.key().ifPresent(expressions::kind);
        checkSignal(signal.workflow(), signal.name(), span);
      }
    }
  }

  /** A node refuses a direct start with unknown or missing inputs. */
  private void checkInput(Workflow workflow, Test.Given given) {
    if (workflow.inputs().isEmpty()) {
      return;
    }
    List<String> names = workflow.inputs().stream().map(Schema.Field::name).toList();
    checkKeys(given.message().entries(), names, "workflow '" + workflow.id() + "' has no input");
    List<String> passed = keys(given.message().entries());
    for (Schema.Field input : workflow.inputs()) {
      if (!input.optional() && input.fallback().isEmpty() && !passed.contains(input.name())) {
        wrong(
            given.span(),
            "workflow '%s' needs the input '%s'".formatted(workflow.id(), input.name()),
            "add it to the map");
      }
    }
  }

  private boolean checkSignal(String id, String name, Span span) {
    SignalChecker signals = new SignalChecker(declared, expressions, diagnostics);
    return workflow(id, span)
        .filter(
            it ->
                isKnown(
                    name, signals.awaited(it), span, "workflow '" + id + "' waits for no signal"))
        .isPresent();
  }

  void check(Expectation.Ended ended) {
    ended.at().ifPresent(at -> checkTime("at", at, false));
    if (ended.ending() == Test.Ending.STARTED && ended.at().isPresent()) {
      wrong(
          ended.span(),
          "'at' is the time of an end, or at which an instance is open",
          "expect the time of its first step, as in expect task order.charge with { at: 1h }");
    }
    if (ended.ending() == Test.Ending.OPEN
        && (ended.error().isPresent() || !ended.expectedOutput().isEmpty())) {
      wrong(ended.span(), "an open instance has no output and no error", "remove them");
    }
    declared
        .workflow(ended.workflow())
        .ifPresent(
            it ->
                checkFields(
                    ended.expectedState(), it.state(), "workflow '" + it.id() + "' has no state"));
    if (!ended.times().equals(Optional.of(0))) {
      if (declared.workflow(ended.workflow()).isEmpty()) {
        diagnostics.warning(
            DiagnosticCode.UNKNOWN_WORKFLOW,
            ended.span(),
            "there is no workflow '" + ended.workflow() + "'",
            declared.workflowHint(ended.workflow()));
      }
      return;
    }
    workflow(ended.workflow(), ended.span())
        .ifPresent(
            it ->
                checkFields(
                    ended.expectedOutput(),
                    it.output(),
                    "workflow '" + it.id() + "' has no output"));
  }

  void check(Expectation.Task task) {
    expressions.entries(task.params());
    for (String key : Expectation.Task.TIMING) {
      task.option(key).ifPresent(time -> checkTime(key, time, key.equals("at")));
    }
    task.option("labels").ifPresent(expressions::kind);
    Workflow workflow = workflow(task.workflow(), task.span()).orElse(null);
    if (workflow != null
        && isKnown(
            task.step(),
            StepNames.ids(workflow),
            task.span(),
            "workflow '" + workflow.id() + "' has no task")) {
      checkFields(
          task.params(),
          params(workflow, task.step()),
          "step '" + task.step() + "' has no parameter");
      task.option("labels").ifPresent(labels -> checkLocality(task, labels));
      task.option("during").ifPresent(other -> checkOverlap(task, other));
      if (task.effects().isPresent() && !StepNames.tasks(workflow).containsKey(task.step())) {
        wrong(task.span(), "step '" + task.step() + "' is no task", "remove 'effects'");
      }
      if (task.effects().isPresent() && task.times().equals(Optional.of(0))) {
        wrong(
            task.span(), "'expect no' cannot have 'effects'", "remove 'no', and write effects: 0");
      }
    }
  }

  void check(Test.Mock mock) {
    if (!mock.details().equals(Test.Details.NONE)) {
      checkDetails(mock);
    }
    Expr takes = mock.takes().orElse(null);
    if (takes == null) {
      return;
    }
    Kind kind = expressions.kind(takes);
    if (mock.secret()) {
      wrong(takes.span(), "the mock of a secret cannot take time", "remove 'takes'");
    } else if (kind != Kind.ANY && kind != Kind.DURATION && kind != Kind.TEXT) {
      wrong(takes.span(), "takes cannot be " + kind.words(), "write a duration, such as 5m");
    }
  }

  private void checkDetails(Test.Mock mock) {
    boolean isTask = !mock.secret() && mock.request().isEmpty() && tasks().contains(mock.task());
    if (!isTask) {
      wrong(
          mock.span(),
          "'call', 'effect' and 'lost' need the mock of one task, but '"
              + mock.task()
              + "' is none",
          "write mock WORKFLOW.TASK => …");
    }
  }

  /** Returns {@code WORKFLOW.TASK} for all tasks and undo tasks. */
  List<String> tasks() {
    return declared.workflowIds().stream()
        .flatMap(id -> declared.workflow(id).stream())
        .flatMap(it -> StepNames.tasks(it).keySet().stream().map(id -> it.id() + "." + id))
        .toList();
  }

  private void checkLocality(Expectation.Task task, Expr labels) {
    if (task.labels().isEmpty()) {
      wrong(labels.span(), "labels needs a map with a label", "write labels: { host: \"web1\" }");
    }
    Options own =
        StepNames.tasks(declared.workflow(task.workflow()).orElseThrow()).get(task.step());
    if (own == null) {
      wrong(labels.span(), "step '" + task.step() + "' is no task", "remove 'labels'");
      return;
    }
    List<String> known =
        Stream.of(
                Stream.of(own),
                declared.workflow(task.workflow()).stream().map(Workflow::taskDefaults),
                effects(Effect.Run.class).map(Effect.Run::options),
                model.schedules().stream().map(Schedule::options))
            .flatMap(Function.identity())
            .flatMap(options -> options.find(Locality.OPTION).stream())
            .flatMap(locality -> keys(Locality.labelsOf(locality)).stream())
            .toList();
    checkKeys(task.labels(), known, "the locality of task '" + task.step() + "' has no label");
  }

  private void checkOverlap(Expectation.Task task, Expr other) {
    List<String> tasks = tasks();
    if (!tasks.contains(task.workflow() + "." + task.step())) {
      wrong(other.span(), "step '" + task.step() + "' is no task", "remove 'during'");
    } else if (task.during().isEmpty()) {
      wrong(other.span(), "during needs a text", "write during: \"WORKFLOW.TASK\"");
    } else {
      isKnown(task.during().get(), tasks, other.span(), "there is no task");
    }
  }

  /** Checks that a task could send a request which the test forbids. */
  void check(Expectation.Request request) {
    RequestPattern pattern = RequestPattern.parse(request.request()).orElse(null);
    if (pattern == null
        || !request.times().equals(Optional.of(0))
        || !declared.connectionNames().contains(request.connection())) {
      return;
    }
    List<PossibleRequest> all = PossibleRequest.of(model, request.connection());
    List<PossibleRequest> fitting = all.stream().filter(it -> it.canMatch(pattern)).toList();
    if (fitting.isEmpty()) {
      List<String> known = all.stream().map(PossibleRequest::shown).distinct().toList();
      unknown(
          request.span(),
          "no task can send the request \"%s\" through connection '%s'"
              .formatted(request.request(), request.connection()),
          known.isEmpty() ? "" : Suggestion.hint(request.request(), known));
      return;
    }
    checkFields(
        request.values().stream().filter(it -> CONTENTS.contains(it.key())).toList(),
        fitting.stream().flatMap(it -> it.params().stream()).toList(),
        "no such request has the part");
  }

  /** Returns the parameters of a task or undo task; none for other steps. */
  private static List<Expr.Entry> params(Workflow workflow, String id) {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task && task.id().equals(id)) {
        return task.params();
      }
      Optional<Step.Undo> undo = StepNames.undo(step).filter(it -> it.id().equals(id));
      if (undo.isPresent()) {
        return undo.get().params();
      }
    }
    return List.of();
  }

  private void checkTime(String option, Expr value, boolean mayBeList) {
    if (mayBeList && value instanceof Expr.ListOf list) {
      list.elements().forEach(element -> checkTime(option, element, false));
      return;
    }
    Kind kind = expressions.kind(value);
    if (kind != Kind.ANY
        && !kind.isTemporal()
        && kind != Kind.TEXT
        && !(mayBeList && kind == Kind.LIST)) {
      wrong(
          value.span(),
          option + " cannot be " + kind.words(),
          "write the time since the beginning of the test, such as 3d, or a timestamp");
    }
  }

  /** Returns whether the names of the action exist. */
  boolean check(Expectation.Never never) {
    Span span = never.span();
    switch (never.action()) {
      case Expectation.Run run when workflow(run.workflow(), span).isPresent() -> {
        Stream<List<Expr.Entry>> ofRules =
            effects(Effect.Run.class)
                .filter(it -> it.workflow().equals(run.workflow()))
                .map(Effect.Run::params);
        Stream<List<Expr.Entry>> ofSchedules =
            model.schedules().stream()
                .filter(it -> it.workflow().equals(run.workflow()))
                .map(Schedule::params);
        List<List<Expr.Entry>> starts = Stream.concat(ofRules, ofSchedules).toList();
        if (starts.isEmpty()) {
          alwaysMet(
              span,
              "no rule or schedule starts workflow '" + run.workflow() + "'",
              "for a child workflow or a direct start, write expect no workflow " + run.workflow());
        }
        checkSent(run.params(), starts.stream(), Function.identity());
      }
      case Expectation.Emit emit
          when isKnown(
              emit.topic(),
              effects(Effect.Emit.class).map(Effect.Emit::topic).toList(),
              span,
              "no rule emits the topic") ->
          checkSent(
              emit.data(),
              effects(Effect.Emit.class).filter(it -> it.topic().equals(emit.topic())),
              Effect.Emit::data);
      case Expectation.Signal signal when checkSignal(signal.workflow(), signal.name(), span) -> {
        checkLabels(signal.workflow(), signal.labels());
        if (!signal.unused()) {
          checkNever(signal, span);
        }
      }
      case Expectation.Cancel cancel when workflow(cancel.workflow(), span).isPresent() -> {
        checkLabels(cancel.workflow(), cancel.labels());
        if (effects(Effect.Cancel.class).noneMatch(it -> it.workflow().equals(cancel.workflow()))) {
          alwaysMet(span, "no rule cancels workflow '" + cancel.workflow() + "'", REMOVE);
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void checkNever(Expectation.Signal signal, Span span) {
    List<Effect.Signal> sent =
        effects(Effect.Signal.class)
            .filter(
                it -> it.workflow().equals(signal.workflow()) && it.name().equals(signal.name()))
            .toList();
    if (sent.isEmpty()) {
      String name = signal.workflow() + "." + signal.name();
      alwaysMet(span, "no rule sends the signal '" + name + "'", REMOVE);
    }
    checkSent(signal.payload(), sent.stream(), Effect.Signal::payload);
  }

  private void alwaysMet(Span span, String reason, String hint) {
    diagnostics.warning(
        DiagnosticCode.UNKNOWN_IN_STORY, span, "this always passes, because " + reason, hint);
  }

  private void checkLabels(String id, List<Expr.Entry> labels) {
    List<String> known = keys(declared.workflow(id).orElseThrow().labels());
    checkKeys(labels, known, "workflow '" + id + "' has no label");
  }

  private <T extends Effect> Stream<T> effects(Class<T> type) {
    return model.rules().stream()
        .flatMap(rule -> rule.effects().stream())
        .map(it -> it instanceof Effect.StartingSignal(var signal, _) ? signal : it)
        .filter(type::isInstance)
        .map(type::cast);
  }

  private <T> void checkSent(
      List<Expr.Entry> expected, Stream<T> actions, Function<T, List<Expr.Entry>> data) {
    List<Expr.Entry> sent = actions.flatMap(action -> data.apply(action).stream()).toList();
    checkFields(expected, sent, "no such action has the field");
  }

  /** Checks the keys of a map, and those of each inner map that is written as a map everywhere. */
  private void checkFields(List<Expr.Entry> expected, List<Expr.Entry> written, String fault) {
    checkKeys(expected, keys(written), fault);
    for (Expr.Entry entry : expected) {
      List<Expr> values =
          written.stream()
              .filter(it -> it.key().equals(entry.key()))
              .map(Expr.Entry::value)
              .toList();
      // The names of headers have no case.
      if (entry.value() instanceof Expr.MapOf inner
          && !entry.key().equals("headers")
          && !values.isEmpty()
          && values.stream().allMatch(Expr.MapOf.class::isInstance)) {
        checkFields(
            inner.entries(),
            values.stream().flatMap(it -> ((Expr.MapOf) it).entries().stream()).toList(),
            "'" + entry.key() + "' never has the field");
      }
    }
  }

  private void checkKeys(List<Expr.Entry> entries, List<String> known, String fault) {
    entries.forEach(entry -> isKnown(entry.key(), known, entry.value().span(), fault));
  }

  private static List<String> keys(List<Expr.Entry> entries) {
    return entries.stream().map(Expr.Entry::key).toList();
  }

  private Optional<Workflow> workflow(String id, Span span) {
    Optional<Workflow> found = declared.workflow(id);
    if (found.isEmpty()) {
      unknown(span, "there is no workflow '" + id + "'", declared.workflowHint(id));
    }
    return found;
  }

  /** Reports a name that is not known. The message is the fault, followed by the name. */
  boolean isKnown(String name, Collection<String> known, Span span, String fault) {
    if (!known.contains(name)) {
      unknown(span, fault + " '" + name + "'", known.isEmpty() ? "" : Suggestion.hint(name, known));
    }
    return known.contains(name);
  }

  private void unknown(Span span, String message, String hint) {
    diagnostics.error(DiagnosticCode.UNKNOWN_IN_STORY, span, message, hint);
  }

  private void wrong(Span span, String message, String hint) {
    diagnostics.error(DiagnosticCode.BAD_STORY, span, message, hint);
  }
}
