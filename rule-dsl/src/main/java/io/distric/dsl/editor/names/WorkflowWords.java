package io.distric.dsl.editor.names;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.editor.names.Name.Kind;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the meanings of the words in one workflow. */
record WorkflowWords(
    FileWords words,
    NameGraph graph,
    PossibleSchemas schemas,
    Name workflow,
    ExpressionWords scope) {

  /** The parameters of built-in tasks that name a declaration. */
  private static final List<Kind> NAMED_BY_TASKS =
      List.of(Kind.CONNECTION, Kind.TABLE, Kind.DECISION);

  /** Holds the steps with a task type, and the signals with a name. A mock can name both. */
  static Name mocked(String name) {
    return Name.of(Kind.VARIABLE, name);
  }

  void read(Workflow declared) {
    scope.declare(workflow.input(), Kind.INPUT, declared.inputs());
    Name configuration = workflow.part(Kind.VALUE, "configuration");
    configure(configuration, declared.configuration());
    ids(named(declared.allSteps())).forEach(id -> scope.addLocal(step(id)));
    Name instance = workflow.part(Kind.VALUE, "instance");
    graph.link(instance, "started_by", DeclarationWords.SENDER);
    graph.link(error(), "task", Name.id(Kind.STEP, workflow));
    List.of(workflow.input(), workflow.message(), instance, error()).forEach(scope::addLocal);
    if (!declared.configuration().isEmpty()) {
      scope.addLocal(configuration);
    }
    declared.key().ifPresent(scope::read);
    scope.read(declared.labels());
    scope.read(declared.taskDefaults());
    declared.steps().forEach(this::read);
    declared.onFailure().ifPresent(failure -> failure.steps().forEach(this::read));
    if (declared.output().isEmpty()) {
      linkResults(workflow, declared.steps());
    }
    scope.read(declared.output());
    scope.read(declared.state());
  }

  private void read(Step step) {
    words.at(step.span());
    if (step instanceof Control.If choice) {
      choice.branches().forEach(it -> scope.read(it.condition()));
    }
    if (step instanceof Control) {
      step.inside().forEach(steps -> steps.forEach(this::read));
      return;
    }
    Name name = declare(step.id());
    step.after().forEach(id -> words.use(step(id)));
    step.condition().ifPresent(scope::read);
    Name source =
        step instanceof Step.Child child ? Name.of(Kind.WORKFLOW, child.workflow()) : name;
    graph.flow(Set.of(source.result()), name.outcome());
    switch (step) {
      case Step.Task task -> {
        task(name, task.type(), task.params(), task.options());
        task.undo().ifPresent(it -> task(declare(it.id()), it.type(), it.params(), it.options()));
      }
      case Step.Child child -> start(name, child.workflow(), child.params());
      case Step.Detached detached -> start(name, detached.workflow(), detached.params());
      case Step.Switch choice -> {
        Set<Name> compared = scope.values(choice.on());
        choice.cases().forEach(each -> each.is().forEach(it -> scope.assign(it, compared)));
        choice.inside().forEach(steps -> steps.forEach(this::read));
      }
      case Step.Foreach each -> {
        Name element = words.declare(name.part(Kind.ELEMENT, each.as()));
        graph.flow(scope.values(each.in()), element);
        graph.markAsList(name.result());
        scope.withLocal(element, () -> loop(name, each.steps()));
      }
      case Step.Repeat repeat -> repeat(name, repeat);
      case Step.Wait wait -> pause(name, wait);
      case Step.Fail fail -> {
        scope.read(fail.code());
        fail.message().ifPresent(scope::read);
      }
      case Control _ -> {}
      case Step.Finish finish -> scope.read(finish.output());
    }
  }

  private void configure(Name value, List<Expr.Entry> entries) {
    for (Expr.Entry entry : entries) {
      Name field = words.declareMember(value, Kind.FIELD, entry.key());
      if (ExpressionWords.unfolded(entry.value()) instanceof Expr.MapOf map) {
        configure(field, map.entries());
      } else {
        scope.read(entry.value());
      }
    }
  }

  private static List<Step> named(List<Step> steps) {
    return steps.stream().filter(it -> !(it instanceof Control)).toList();
  }

  private static List<String> ids(List<Step> steps) {
    List<String> ids = new ArrayList<>();
    for (Step step : steps) {
      ids.add(step.id());
      if (step instanceof Step.Task task) {
        task.undo().ifPresent(undo -> ids.add(undo.id()));
      }
    }
    return ids;
  }

  private Name step(String id) {
    return workflow.part(Kind.STEP, id);
  }

  private Name error() {
    return workflow.part(Kind.VALUE, "error");
  }

  private Name declare(String id) {
    Name step = words.declare(step(id));
    graph.link(step, "result", step.outcome());
    graph.link(step, "error", error());
    graph.link(workflow.runs(), id, new NameGraph.Member(step, step.runs()));
    graph.link(step.runs(), "effects", step.parameters());
    return step;
  }

  private void task(Name step, String type, List<Expr.Entry> params, Options options) {
    Name input = step.input();
    TaskDescriptions.of(type)
        .ifPresent(task -> task.parameters().forEach(it -> linkNamed(input, it.name())));
    if (type.equals("message.send")) {
      graph.link(input, "type", Name.id(Kind.SCHEMA, null));
      graph.link(input, "message", step.message());
      graph.link(step.result(), "rules", Name.id(Kind.RULE, null));
      graph.flow(sent(params), step.message());
    } else if (type.equals("decision.evaluate")
        && parameter(params, "decision") instanceof Expr.Literal(Value.Text(var name), _)) {
      Name decision = Name.of(Kind.DECISION, name);
      graph.link(step.result(), "value", decision);
      // An input has the name of a column, which can also be that of a field.
      graph.link(input, "inputs", step.message());
      graph.flow(graph.values(decision.message()), step.message());
      graph.flow(Set.of(Name.UNKNOWN), step.message());
    }
    graph.flow(Set.of(input), step.parameters());
    graph.flow(Set.of(step), mocked(type));
    scope.assign(params, Set.of(input));
    scope.read(options, step.result());
  }

  private void linkNamed(Name input, String parameter) {
    NAMED_BY_TASKS.stream()
        .filter(kind -> kind.word().equals(parameter))
        .forEach(kind -> graph.link(input, parameter, Name.id(kind, null)));
  }

  private Set<Name> sent(List<Expr.Entry> params) {
    Expr type = parameter(params, "type");
    Expr message = parameter(params, "message");
    if (type instanceof Expr.Literal(Value.Text(var schema), _)) {
      return Set.of(Name.of(Kind.SCHEMA, schema));
    }
    return type == null && message != null
        ? schemas.of(message)
        : schemas.passing(Optional.empty());
  }

  private static @Nullable Expr parameter(List<Expr.Entry> params, String key) {
    return params.stream()
        .filter(it -> it.key().equals(key))
        .map(Expr.Entry::value)
        .findFirst()
        .orElse(null);
  }

  private void start(Name step, String id, List<Expr.Entry> params) {
    Name started = words.use(Kind.WORKFLOW, id);
    graph.flow(graph.values(workflow.message()), started.message());
    graph.flow(Set.of(started.input()), step.parameters());
    scope.assign(params, Set.of(started.input()));
  }

  private void loop(Name loop, List<Step> body) {
    linkResults(loop, body);
    body.forEach(this::read);
  }

  /** A loop, and a workflow without an output, return the results of their steps by their ids. */
  private void linkResults(Name owner, List<Step> body) {
    for (Step inner : named(Step.all(body))) {
      Name name = step(inner.id());
      graph.link(owner.result(), inner.id(), new NameGraph.Member(name, name.outcome()));
    }
  }

  private void repeat(Name loop, Step.Repeat repeat) {
    scope.read(repeat.until());
    repeat.reply().ifPresent(reply -> scope.read(reply.entries()));
    repeat.computedEvery().ifPresent(scope::read);
    for (Step.Carry carry : repeat.values()) {
      Name carried = words.declareMember(loop, Kind.CARRY, carry.name());
      graph.flow(scope.values(carry.first()), carried);
      graph.flow(scope.values(carry.next()), carried);
    }
    loop(loop, repeat.steps());
  }

  private void pause(Name step, Step.Wait wait) {
    graph.link(step, "signal", Name.id(Kind.SIGNAL, workflow));
    graph.link(step, "sender", DeclarationWords.SENDER);
    for (String signal : wait.signals()) {
      graph.flow(Set.of(words.declare(workflow.part(Kind.SIGNAL, signal))), mocked(signal));
    }
    wait.times().forEach(scope::read);
    wait.answer().show().forEach(entry -> scope.read(entry.value()));
    wait.answer().where().ifPresent(scope::read);
    wait.answer().payload().forEach(field -> field.fallback().ifPresent(scope::read));
    wait.block()
        .ifPresent(
            block -> {
              block.undoOn().forEach(signal -> words.use(workflow.part(Kind.SIGNAL, signal)));
              block.steps().forEach(this::read);
            });
  }
}
