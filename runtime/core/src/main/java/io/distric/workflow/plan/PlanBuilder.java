package io.distric.workflow.plan;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.expand.Inspection.Use;
import io.distric.dsl.expand.ResultReads;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.order.UnnamedSteps;
import io.distric.dsl.source.Span;
import io.distric.dsl.tree.ConditionExpressions;
import io.distric.protocol.HttpNeeds;
import io.distric.workflow.plan.PlanNode.Branch;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.text.GuardPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compiles one workflow to a {@link WorkflowPlan}, in two passes. The first gives each step a
 * {@link PlanDraft}, and collects its expressions. Then all expressions are compiled together, and
 * the second pass builds the nodes. So the first pass returns suppliers, which only the second one
 * calls.
 *
 * <p>A switch becomes a node that chooses a branch, and each step inside it names its {@link
 * Branch}. The body of a loop becomes a plan of its own.
 */
public final class PlanBuilder {

  private final Workflow written;
  private final Workflow workflow;
  private final @Nullable UnnamedSteps unnamed;
  private final long version;
  private final WorkflowLanguage language;
  private final int level;
  private final Expressions expressions;
  private final Probe.Factory probes;
  private final PlanDraft.Table drafts;
  private final Map<PlanDraft, Step.Undo> undos = new LinkedHashMap<>();

  /**
   * Names that the expressions of this plan read, and those that the bodies of its loops read from
   * outside.
   */
  private final ExprNames ownNames = new ExprNames();

  private final LoopReads loops;
  private final FixedValues fixed;
  private final PlanTypes types;
  private final HttpNeeds http;
  private final GuardPlan.Factory guards;
  private final StepCompiler compiler;
  private final List<VariableTypes.Loop> around;

  private PlanBuilder(Workflow written, long version, WorkflowLanguage language, int level) {
    this.written = written;
    this.workflow =
        EngineFeature.SAFE_PLANS.isIn(level)
            ? GraphForm.of(written)
            : GraphForm.beforeUpgrade(written);
    this.unnamed = written.isOrdered() ? new UnnamedSteps(workflow) : null;
    this.drafts = PlanDraft.Table.of(written);
    this.version = version;
    this.language = language;
    this.level = level;
    this.loops = new LoopReads();
    this.fixed = FixedValues.of(workflow, language);
    this.types = new PlanTypes(workflow, fixed);
    this.around = List.of();
    this.http = HttpNeeds.of(workflow);
    this.guards = new GuardPlan.Factory(workflow);
    this.expressions = new Expressions(language, workflow, level);
    this.probes = new Probe.Factory(workflow, level, expressions, types, around);
    this.compiler =
        new StepCompiler(workflow, level, expressions, probes, http, guards, ownNames, loops);
  }

  /** Creates the builder for the body of a loop or a wait. */
  private PlanBuilder(PlanBuilder outer, Step loop) {
    this.written = outer.written;
    this.workflow = outer.workflow;
    this.unnamed = outer.unnamed;
    this.drafts = PlanDraft.Table.ofBody(written, loop);
    this.version = outer.version;
    this.language = outer.language;
    this.level = outer.level;
    // The results of a block are read like those of the steps around it.
    this.loops = loop instanceof Step.Wait ? outer.loops : outer.loops.inside(loop);
    this.fixed = outer.fixed;
    this.types = outer.types;
    this.http = outer.http;
    this.guards = outer.guards;
    this.around = VariableTypes.inside(outer.around, loop);
    this.expressions = new Expressions(language, workflow, level);
    this.probes = new Probe.Factory(workflow, level, expressions, types, around);
    this.compiler =
        new StepCompiler(workflow, level, expressions, probes, http, guards, ownNames, loops);
  }

  /**
   * Creates the plan of a workflow definition.
   *
   * @param level engine level, which determines the steps that can run
   * @throws BadDefinitionException if the workflow cannot run
   */
  public static WorkflowPlan build(
      Entry.Definition definition, WorkflowLanguage language, int level) {
    Workflow workflow = language.read(definition);
    if (!workflow.id().equals(definition.workflow())) {
      throw new BadDefinitionException(
          "the definition of workflow '"
              + definition.workflow()
              + "' has id '"
              + workflow.id()
              + "'");
    }
    return build(workflow, definition.version(), language, level);
  }

  static WorkflowPlan build(Workflow workflow, long version, WorkflowLanguage language, int level) {
    return new PlanBuilder(workflow, version, language, level).build();
  }

  private WorkflowPlan build() {
    workflow.steps().forEach(step -> add(step, Part.MAIN, null));
    addUndos();
    workflow
        .onFailure()
        .ifPresent(onFailure -> onFailure.steps().forEach(s -> add(s, Part.ON_FAILURE, null)));
    expressions.step = null;
    ownNames.addEntries(workflow.output());
    Supplier<Binding> output = expressions.addParams(workflow.output());
    ownNames.addEntries(workflow.state());
    Supplier<Binding> state = expressions.addParams(workflow.state());
    Supplier<InputDefaults> inputDefaults = InputDefaults.add(workflow.inputs(), expressions);
    Optional<Supplier<CompiledExpression>> key = expressions.add(workflow.key());
    Optional<Expr> limit = workflow.taskDefaults().find(ComputedTimes.DEADLINE);
    limit.ifPresent(ownNames::add);
    Optional<Supplier<CompiledExpression>> deadline = expressions.add(limit);
    Optional<Supplier<CompiledExpression>> locality = expressions.add(localityOfChildren());
    // A move or a retry computes the labels again, and may need the message for it.
    ownNames.addEntries(workflow.labels());
    Supplier<DeclaredLabels> labels = DeclaredLabels.add(workflow.labels(), expressions);
    expressions.compile(types, around);
    loops.add(ownNames);
    return new WorkflowPlan(
        written,
        workflow,
        unnamed,
        version,
        level,
        new PlanEdges(workflow.id(), drafts.all()).resolve(),
        ownNames.names().contains(WorkflowPlan.MESSAGE),
        workflow.output().isEmpty() ? null : output.get(),
        probes.ofOutput("output", workflow.output()),
        workflow.state().isEmpty() && !workflow.replies() ? null : state.get(),
        inputDefaults.get(),
        key.map(Supplier::get).orElse(null),
        labels.get(),
        deadline.map(it -> new StartValue(it.get(), language)).orElse(null),
        locality.map(it -> new StartValue(it.get(), language)).orElse(null),
        fixed,
        types,
        null,
        "");
  }

  /** A plan with a child keeps the message, which these labels can read. */
  private Optional<Expr> localityOfChildren() {
    return workflow
        .taskDefaults()
        .find(Locality.OPTION)
        .filter(it -> EngineFeature.SAFE_PLANS.isIn(level) && !Locality.labelsOf(it).isEmpty())
        .map(it -> new Expr.MapOf(Locality.labelsOf(it), Span.NONE));
  }

  /** Creates the plan of a loop's body. Its options are those of the workflow. */
  private WorkflowPlan buildBody(List<Step> steps, String item, Optional<Step.Repeat> loop) {
    Optional<Expr> until = loop.map(Step.Repeat::until);
    steps.forEach(step -> add(step, Part.MAIN, null));
    addUndos();
    expressions.step = null;
    until.ifPresent(ownNames::add);
    Optional<Supplier<CompiledExpression>> condition = expressions.add(until);
    Probe probe = loop.map(it -> probes.of(it.id(), it.until(), Use.CONDITION)).orElse(null);
    List<Step.Carry> carries = loop.map(Step.Repeat::values).orElse(List.of());
    List<Expr> values = carries.stream().map(Step.Carry::next).toList();
    Supplier<List<PlanNode.Carry>> next = carried(carries, Step.Carry::next);
    Optional<Expr.MapOf> fields = loop.flatMap(Step.Repeat::reply);
    fields.ifPresent(ownNames::add);
    Optional<Supplier<Binding>> reply = fields.map(it -> expressions.addParams(it.entries()));
    expressions.compile(types, around);
    loops.add(ownNames);
    return new WorkflowPlan(
        written,
        workflow,
        unnamed,
        version,
        level,
        new PlanEdges(workflow.id(), drafts.all()).resolve(),
        false,
        reply.map(Supplier::get).orElse(null),
        loop.map(it -> probes.ofPassed(it.id(), values)).orElse(null),
        null,
        new InputDefaults(List.of(), List.of()),
        null,
        DeclaredLabels.NONE,
        null,
        null,
        fixed,
        types,
        new WorkflowPlan.Body(item, condition.map(Supplier::get).orElse(null), probe, next.get()),
        "");
  }

  private void add(Step step, Part part, @Nullable Branch within) {
    switch (step) {
      case Step.Task task -> addTask(task, part, within);
      case Step.Switch choice -> addSwitch(choice, part, within);
      case Step.Foreach loop -> addForeach(loop, part, within);
      case Step.Repeat loop -> addRepeat(loop, part, within);
      case Step.Wait pause -> addWait(pause, part, within);
      case Step.Fail failure -> addFail(failure, part, within);
      case Step.Child child -> addChild(child, part, within);
      case Control _ -> throw new IllegalArgumentException("a plan needs the graph form");
      case Step.Finish end -> addFinish(end, part, within);
      case Step.Detached start -> addDetached(start, part, within);
    }
  }

  private void addForeach(Step.Foreach loop, Part part, @Nullable Branch within) {
    requireAllSteps(loop, "foreach");
    PlanDraft draft = draft(loop, part, within);
    Supplier<CompiledExpression> in = compiler.compile(draft, loop.in());
    PlanBuilder inner = new PlanBuilder(this, loop);
    WorkflowPlan body = inner.buildBody(loop.steps(), loop.as(), Optional.empty());
    addReads(draft, inner, loop.as());
    LoopReads reads = inner.loops;
    draft.work = () -> PlanNode.Foreach.of(loop, in.get(), body, reads);
  }

  private void addRepeat(Step.Repeat loop, Part part, @Nullable Branch within) {
    requireAllSteps(loop, "repeat");
    PlanDraft draft = draft(loop, part, within);
    PlanBuilder inner = new PlanBuilder(this, loop);
    WorkflowPlan body = inner.buildBody(loop.steps(), "", Optional.of(loop));
    addReads(draft, inner, "");
    draft.names.add(loop.until());
    loop.reply().ifPresent(draft.names::add);
    WorkflowConstants.carried(loop).forEach(draft.names::add);
    Supplier<List<PlanNode.Carry>> first = carried(loop.values(), Step.Carry::first);
    long every = loop.pause().toMillis();
    draft.inside = inner.drafts.ids();
    // The pause is computed after each round.
    expressions.step = null;
    @Nullable Supplier<CompiledExpression> computed = compiler.compile(draft, loop.computedEvery());
    draft.work =
        () ->
            new PlanNode.Repeat(
                every, computed == null ? null : computed.get(), loop.max(), first.get(), body);
  }

  private Supplier<List<PlanNode.Carry>> carried(
      List<Step.Carry> carries, Function<Step.Carry, Expr> part) {
    List<Supplier<PlanNode.Carry>> all = new ArrayList<>();
    for (Step.Carry carry : carries) {
      Expr source = part.apply(carry);
      ownNames.add(source);
      Supplier<CompiledExpression> value = expressions.add(source);
      Probe probe = probes.of(carry.name(), source, Use.PARAMETERS);
      all.add(() -> new PlanNode.Carry(carry.name(), value.get(), probe));
    }
    return () -> all.stream().map(Supplier::get).toList();
  }

  /** Adds the variables that the body of a loop reads from outside. */
  private void addReads(PlanDraft loop, PlanBuilder body, String item) {
    Set<String> inside = body.drafts.ids();
    inside.add(item);
    ownNames.addNames(body.ownNames.without(inside));
    for (PlanDraft draft : body.drafts.all()) {
      // An undo runs after all other steps. The loop does not wait for the steps that it reads.
      if (draft.part != Part.UNDO) {
        loop.names.addNames(draft.names.without(inside));
      }
    }
  }

  private void addWait(Step.Wait pause, Part part, @Nullable Branch within) {
    requireAllSteps(pause, "wait");
    PlanDraft draft = draft(pause, part, within);
    @Nullable Supplier<CompiledExpression> length = compiler.compile(draft, pause.length());
    @Nullable Supplier<CompiledExpression> where = compiler.compile(draft, pause.answer().where());
    @Nullable Supplier<CompiledExpression> computed =
        compiler.compile(draft, pause.limit().timeout());
    @Nullable Supplier<CompiledExpression> until = compiler.compile(draft, pause.limit().until());
    List<Expr.Entry> shown = pause.answer().show();
    @Nullable Supplier<Binding> show = shown.isEmpty() ? null : compiler.bind(draft, shown);
    int block = pause.block().map(steps -> addBlock(pause, draft, steps)).orElse(-1);
    long timeout = pause.timeout().map(Duration::toMillis).orElse(Long.MAX_VALUE);
    AnswerRule rule = AnswerRule.of(pause, level);
    boolean hasHandler = unnamed != null && unnamed.handler(pause.id()).isPresent();
    draft.work =
        () ->
            new PlanNode.Wait(
                pause.signals(),
                where == null ? null : where.get(),
                length == null ? null : length.get(),
                timeout,
                computed == null ? null : computed.get(),
                until == null ? null : until.get(),
                rule,
                show == null ? null : show.get(),
                block,
                hasHandler);
  }

  /** Adds the steps after {@code while}. The wait does not begin before they can. */
  private int addBlock(Step.Wait pause, PlanDraft wait, Step.Block block) {
    PlanDraft draft = draft(Step.Block.id(pause.id()), wait.part, wait.within);
    PlanBuilder inner = new PlanBuilder(this, pause);
    WorkflowPlan body = inner.buildBody(block.steps(), "", Optional.empty());
    addReads(wait, inner, "");
    wait.inside = inner.drafts.ids();
    wait.block = draft;
    draft.owner = wait;
    draft.work = () -> new PlanNode.Block(wait.ordinal, block.undoOn(), block.endsWait(), body);
    return draft.ordinal;
  }

  private void addFail(Step.Fail failure, Part part, @Nullable Branch within) {
    PlanDraft draft = draft(failure, part, within);
    Supplier<CompiledExpression> code = compiler.compile(draft, failure.code());
    @Nullable Supplier<CompiledExpression> message = compiler.compile(draft, failure.message());
    List<Expr> values =
        Stream.concat(Stream.of(failure.code()), failure.message().stream()).toList();
    Probe probe = probes.of(failure.id(), new Expr.ListOf(values, Span.NONE), Use.VALUE);
    boolean escalates = failure.escalates();
    draft.work =
        () ->
            new PlanNode.Fail(code.get(), message == null ? null : message.get(), probe, escalates);
  }

  private void addFinish(Step.Finish end, Part part, @Nullable Branch within) {
    if (Step.all(workflow.steps()).stream().noneMatch(step -> step.id().equals(end.id()))) {
      throw new BadDefinitionException("'" + end.id() + "' cannot finish after a failure");
    }
    PlanDraft draft = draft(end, part, within);
    Supplier<Binding> output = compiler.bind(draft, end.output());
    draft.work = () -> new PlanNode.Finish(output.get());
  }

  private void addDetached(Step.Detached start, Part part, @Nullable Branch within) {
    PlanDraft draft = draft(start, part, within);
    Supplier<Binding> input = compiler.bind(draft, start.params());
    ownNames.addNames(List.of(WorkflowPlan.MESSAGE));
    draft.work =
        () -> new PlanNode.Detach(start.workflow(), input.get(), start.onRunning().orElse(null));
  }

  private void addChild(Step.Child child, Part part, @Nullable Branch within) {
    requireAllSteps(child, "workflow");
    PlanDraft draft = draft(child, part, within);
    Supplier<Binding> input = compiler.bind(draft, child.params());
    // The other workflow can read the message.
    ownNames.addNames(List.of(WorkflowPlan.MESSAGE));
    draft.work = () -> new PlanNode.RunWorkflow(child.workflow(), input.get());
  }

  private void addTask(Step.Task task, Part part, @Nullable Branch within) {
    PlanDraft draft = draft(task, part, within);
    draft.hasEmptyUndo = task.hasEmptyUndo();
    draft.work = compiler.task(draft, task.type(), task.params(), task.options(), List.of());
    if (part == Part.MAIN) {
      task.undo().ifPresent(undo -> undos.put(draft, undo));
    }
  }

  private void addSwitch(Step.Switch choice, Part part, @Nullable Branch within) {
    PlanDraft draft = draft(choice, part, within);
    List<List<Supplier<CompiledExpression>>> branches = new ArrayList<>();
    for (Step.Case branch : choice.cases()) {
      branches.add(
          branch.is().stream()
              .map(value -> compiler.compile(draft, ConditionExpressions.isCase(choice, value)))
              .toList());
    }
    Supplier<CompiledExpression> on = compiler.compile(draft, choice.on());
    Probe probe = probes.ofChoice(choice);
    UnnamedSteps.Part block = unnamed == null ? null : unnamed.find(choice.id()).orElse(null);
    draft.choice = true;
    draft.work =
        () ->
            new PlanNode.Choose(
                on.get(),
                branches.stream().map(is -> is.stream().map(Supplier::get).toList()).toList(),
                probe,
                block);
    for (int i = 0; i < choice.cases().size(); i++) {
      Branch inside = new Branch(draft.ordinal, i);
      choice.cases().get(i).steps().forEach(step -> add(step, part, inside));
    }
    Branch otherwise = new Branch(draft.ordinal, choice.cases().size());
    choice.otherwise().forEach(step -> add(step, part, otherwise));
  }

  private void addUndos() {
    undos.forEach(
        (done, undo) -> {
          PlanDraft draft = draft(undo.id(), Part.UNDO, null);
          List<Expr> reads = ResultReads.of(undo.params(), done.id);
          draft.work = compiler.task(draft, undo.type(), undo.params(), undo.options(), reads);
          draft.values = probes.ofTask(undo.id(), undo.params(), undo.options());
          done.undo = draft.ordinal;
        });
  }

  private PlanDraft draft(Step step, Part part, @Nullable Branch within) {
    PlanDraft draft = drafts.add(step, part, within);
    expressions.step = draft;
    draft.optional = step.optional();
    draft.condition = compiler.compile(draft, ConditionExpressions.of(step));
    draft.probe = step.condition().map(it -> probes.of(step.id(), it, Use.CONDITION)).orElse(null);
    draft.values = probes.ofValues(step);
    return draft;
  }

  private PlanDraft draft(String id, Part part, @Nullable Branch within) {
    PlanDraft draft = drafts.add(id, part, List.of(), within);
    expressions.step = draft;
    return draft;
  }

  /** Older engine levels refuse these steps with this message, which is stored in the instance. */
  private void requireAllSteps(Step step, String construct) {
    if (!EngineFeature.ALL_STEPS.isIn(level)) {
      throw new BadDefinitionException(
          "step '" + step.id() + "' uses '" + construct + "', which this release does not support");
    }
  }
}
