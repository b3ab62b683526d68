package io.distric.dsl.print;

import io.distric.dsl.ast.Allow;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Step.Approval;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Converts a workflow to a map for YAML and JSON, with keys in a fixed order. */
record WorkflowPrinter(OptionsPrinter options, Workflow workflow) {

  /** Converts a workflow without default values, as the catalog stores it. */
  static Value.Fields workflow(Workflow workflow) {
    return new WorkflowPrinter(OptionsPrinter.BARE, workflow).print();
  }

  /** Converts a workflow, including default values that the author wrote. */
  static Value.Fields written(Workflow workflow) {
    return new WorkflowPrinter(OptionsPrinter.WRITTEN, workflow).print();
  }

  private Value.Fields print() {
    return new MapBuilder()
        .put("id", workflow.id())
        .putUnlessEmpty("title", workflow.title())
        .putUnlessEmpty("input", SchemaPrinter.fields(workflow.inputs()))
        .putIfPresent("key", workflow.key().map(Parameters::value))
        .putIfPresent("once", workflow.keyOptions().once().map(OptionsPrinter::duration))
        .putIfPresent("other_input", workflow.otherInput().map(Value.Text::new))
        .putIfPresent(
            StartOptions.ON_RUNNING, workflow.keyOptions().onRunning().map(Value.Text::new))
        .putUnlessEmpty("labels", Parameters.entries(workflow.labels()))
        .putUnlessEmpty("allow", allow(workflow))
        .putUnlessEmpty("configuration", Parameters.entries(workflow.configuration()))
        .putUnlessEmpty("defaults", options.print(workflow.taskDefaults()))
        .put(workflow.stepsKey(), steps(workflow.body()))
        .putIfPresent("on_failure", workflow.onFailure().map(this::onFailure))
        .putUnlessEmpty("output", Parameters.entries(workflow.output()))
        .putUnlessEmpty("state", Parameters.entries(workflow.state()))
        .done();
  }

  private static Value.Fields allow(Workflow workflow) {
    Allow allow = workflow.allow();
    return new MapBuilder()
        .putIfPresent("start", allow.start().map(it -> new Value.Items(MapBuilder.texts(it))))
        .putIfPresent("signal", allow.signal().map(it -> new Value.Items(MapBuilder.texts(it))))
        .putIfPresent("read", workflow.readers().map(it -> new Value.Items(MapBuilder.texts(it))))
        .done();
  }

  private Value.Fields onFailure(Workflow.OnFailure onFailure) {
    return new MapBuilder()
        .put("compensate", Value.Bool.of(onFailure.compensate()))
        .put(workflow.stepsKey(), steps(onFailure.steps()))
        .done();
  }

  private Value steps(List<Step> steps) {
    return new Value.Items(steps.stream().<Value>map(this::step).toList());
  }

  private Value.Fields step(Step step) {
    MapBuilder builder = new MapBuilder().put("id", step.id());
    switch (step) {
      case Control control -> {
        return control(control);
      }
      case Step.Task task -> task(task, builder);
      case Step.Switch choice -> choice(choice, builder);
      case Step.Foreach loop ->
          builder
              .put(
                  "foreach",
                  new MapBuilder()
                      .put("as", loop.as())
                      .put("in", Parameters.value(loop.in()))
                      .putIfPresent("parallel", loop.parallel().map(p -> Value.Num.of(p)))
                      .putIfPresent("keep_going", loop.keepGoing().map(n -> Value.Num.of(n)))
                      .done())
              .put(workflow.stepsKey(), steps(loop.steps()));
      case Step.Repeat loop ->
          builder
              .put(
                  "repeat",
                  new MapBuilder()
                      .put("until", Parameters.expression(loop.until()))
                      .putIfPresent("every", every(loop))
                      .put("max", loop.max())
                      .done())
              .putUnlessEmpty("carry", carries(loop))
              .put(workflow.stepsKey(), steps(loop.steps()))
              .putIfPresent("reply", loop.reply().map(it -> Parameters.entries(it.entries())));
      case Step.Wait pause -> pause(pause, builder);
      case Step.Fail failure ->
          builder
              .put(failure.word(), Parameters.value(failure.code()))
              .putIfPresent("message", failure.message().map(Parameters::value));
      case Step.Finish end -> builder.put("finish", Parameters.entries(end.output()));
      case Step.Detached start ->
          builder
              .put("workflow", start.workflow())
              .putUnlessEmpty("params", Parameters.entries(start.params()))
              .put("detached", Value.Bool.TRUE)
              .putIfPresent(
                  StartOptions.ON_RUNNING, start.onRunning().map(it -> new Value.Text(it.word())));
      case Step.Child child ->
          builder
              .put("workflow", child.workflow())
              .putUnlessEmpty("params", Parameters.entries(child.params()));
    }
    // Tasks have these keys among their options.
    if (!(step instanceof Step.Task)) {
      builder.putIfPresent("if", step.condition().map(Parameters::expression));
      if (step.optional()) {
        builder.put(Options.OPTIONAL, Value.Bool.TRUE);
      }
    }
    return builder.putUnlessEmpty("after", MapBuilder.texts(step.after())).done();
  }

  private Value.Fields control(Control control) {
    return switch (control) {
      case Control.Sequence chain -> MapBuilder.single("steps", steps(chain.steps()));
      case Control.Parallel fork -> MapBuilder.single("parallel", steps(fork.branches()));
      case Control.If(var branches, var otherwise, _) ->
          new MapBuilder()
              .putAll(branch(branches.getFirst()))
              .putUnlessEmpty(
                  "else_if", branches.stream().skip(1).<Value>map(this::branch).toList())
              .putUnlessEmpty("else", otherwise.stream().<Value>map(this::step).toList())
              .done();
      case Control.OnTimeout timed ->
          new MapBuilder()
              .putAll(step(timed.pause()))
              .put("on_timeout", steps(timed.steps()))
              .done();
      case Control.OnRefusal handled ->
          new MapBuilder()
              .putAll(step(handled.task()))
              .put("on_refusal", steps(handled.steps()))
              .done();
      case Control.Continue _ -> MapBuilder.single("continue", Value.Bool.TRUE);
      case Control.Commit _ -> MapBuilder.single("commit", Value.Bool.TRUE);
    };
  }

  private Value.Fields branch(Control.Branch branch) {
    return new MapBuilder()
        .put("if", Parameters.expression(branch.condition()))
        .put("then", steps(branch.steps()))
        .done();
  }

  private static Optional<Value> every(Step.Repeat loop) {
    return loop.every().isEmpty()
        ? loop.computedEvery().map(Parameters::computed)
        : Optional.of(OptionsPrinter.duration(loop.pause()));
  }

  private static Value.Fields carries(Step.Repeat loop) {
    MapBuilder all = new MapBuilder();
    for (Step.Carry carry : loop.values()) {
      all.put(
          carry.name(),
          new MapBuilder()
              .put("first", Parameters.value(carry.first()))
              .put("then", Parameters.value(carry.next()))
              .done());
    }
    return all.done();
  }

  private void task(Step.Task task, MapBuilder builder) {
    builder
        .put("task", task.type())
        .putUnlessEmpty("params", Parameters.entries(task.params()))
        .putIfPresent("if", task.condition().map(Parameters::expression))
        .putAll(options.print(task.options()))
        .putIfPresent("undo", task.undo().map(undo -> undo(undo, task.id())));
    if (task.hasEmptyUndo()) {
      builder.put("undo", new MapBuilder().done());
    }
  }

  private Value.Fields undo(Step.Undo undo, String task) {
    boolean usual = undo.id().equals(task + ".undo");
    return new MapBuilder()
        .putUnlessEmpty("id", usual ? "" : undo.id())
        .put("task", undo.type())
        .putUnlessEmpty("params", Parameters.entries(undo.params()))
        .putAll(options.print(undo.options()))
        .done();
  }

  private void choice(Step.Switch choice, MapBuilder builder) {
    List<Value> cases = choice.cases().stream().<Value>map(this::oneCase).toList();
    builder.put("switch", Parameters.value(choice.on())).put("cases", new Value.Items(cases));
    if (!choice.otherwise().isEmpty()) {
      Value steps = steps(choice.otherwise());
      builder.put("else", workflow.isOrdered() ? steps : MapBuilder.single("tasks", steps));
    }
  }

  private Value.Fields oneCase(Step.Case oneCase) {
    List<Value> values = oneCase.is().stream().map(Parameters::value).toList();
    boolean bare = values.size() == 1 && !(values.getFirst() instanceof Value.Items);
    return new MapBuilder()
        .put("is", bare ? values.getFirst() : new Value.Items(values))
        .put(workflow.stepsKey(), steps(oneCase.steps()))
        .done();
  }

  private void pause(Step.Wait pause, MapBuilder builder) {
    Step.Answer answer = pause.answer();
    Value separate =
        answer.separateInRound()
            ? new Value.Text(Approval.ROUND)
            : Value.Bool.of(answer.separate());
    builder
        .put(
            "wait",
            new MapBuilder()
                .putIfPresent(
                    pause.answer().approval().isPresent() ? "approval" : "signal", signals(pause))
                .putIfPresent("for", pause.length().map(WorkflowPrinter::length))
                .done())
        .putIfPresent("timeout", pause.timeout().map(OptionsPrinter::duration))
        .putIfPresent("timeout", pause.limit().timeout().map(Parameters::computed))
        .putIfPresent("until", pause.limit().until().map(Parameters::value))
        .putIfPresent("where", pause.answer().where().map(Parameters::expression))
        .putUnlessEmpty("roles", MapBuilder.texts(pause.answer().roles()))
        .putIfPresent(
            "separate",
            Optional.of(separate).filter(_ -> answer.separate() || answer.admitsStarter()))
        .putUnlessEmpty("show", Parameters.entries(pause.answer().show()))
        .putUnlessEmpty("payload", SchemaPrinter.fields(pause.answer().payload()));
    pause.block().ifPresent(block -> block(block, builder));
  }

  private void block(Step.Block block, MapBuilder builder) {
    builder
        .putUnlessEmpty("undo_on", MapBuilder.texts(block.undoOn()))
        .putIfPresent("ends_with_steps", Optional.of(Value.Bool.TRUE).filter(_ -> block.endsWait()))
        .put("while", steps(block.steps()));
  }

  private static Optional<Value> signals(Step.Wait pause) {
    return pause.answer().others().isEmpty()
        ? pause.signal().map(Value.Text::new)
        : Optional.of(new Value.Items(MapBuilder.texts(pause.signals())));
  }

  private static Value length(Expr length) {
    return length instanceof Expr.Literal(Value.Length(java.time.Duration d), _) && d.isPositive()
        ? OptionsPrinter.duration(d)
        : Parameters.expression(length);
  }
}
