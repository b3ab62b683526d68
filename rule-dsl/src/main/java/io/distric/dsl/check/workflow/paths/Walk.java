package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.tree.DeclarationTree;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Confined to one thread, and used once. Visits the steps in their written order. Each method takes
 * the runs that reach a step, and returns those that go on behind it.
 */
final class Walk {

  private final Workflow workflow;
  private final List<Fault> faults;
  private final Facts facts;
  private final Conditions conditions;
  private final MissingValues values;
  private final FailureBranches failures;

  /** The runs that have left the innermost handler with {@code continue}. */
  private Runs continued;

  /** The ids of the steps that run one at a time, and have nothing optional around them. */
  private final Set<String> inLine = new HashSet<>();

  /**
   * Takes a workflow that has its {@link Workflow#constants}.
   *
   * @param numbersStops whether one number tells at which task a run stops, instead of a choice for
   *     each task. This costs more for each task, but does not double the cost for each condition
   *     that is tested again later
   */
  Walk(Workflow workflow, List<Fault> faults, boolean numbersStops) {
    if (numbersStops) {
      addInLine(workflow.body());
    }
    this.workflow = workflow;
    this.faults = faults;
    this.facts = new Facts(workflow);
    this.conditions = new Conditions(facts, workflow.constants());
    this.values = new MissingValues(facts, conditions, faults);
    this.failures = new FailureBranches(facts, workflow, faults);
    this.continued = facts.choices.none();
  }

  private void addInLine(List<Step> steps) {
    for (Step step : steps) {
      inLine.add(step.id());
      if (!(step instanceof Control.Parallel || step instanceof Step.Wait || step.optional())) {
        step.inside().forEach(this::addInLine);
      }
    }
  }

  void check() {
    Runs all = facts.choices.all();
    Runs completing = steps(workflow.body(), all);
    // The output can fail an instance whose steps have all completed.
    Runs failing = all.some();
    workflow.onFailure().ifPresent(it -> onFailure(it.steps(), failing));
    values.checkClause(
        DeclarationTree.expressions(workflow.output()), completing.without(failing), "the output");
    facts.revealAll();
    checkUndos(workflow.body(), Flow.undoesOnFailure(workflow) ? all : facts.choices.none());
  }

  /**
   * A loop or block that the failure has ended leaves no values. A wait that has timed out has
   * ended its block itself.
   */
  private void onFailure(List<Step> steps, Runs failing) {
    for (Step step : Step.all(workflow.body())) {
      Ending ending = facts.step(step.id()).orElse(null);
      if (ending != null && (step instanceof Step.Wait || step instanceof Step.Repeat)) {
        Runs readable =
            step instanceof Step.Wait
                ? ending.completed().or(ending.failed().some())
                : ending.result();
        step.inside().forEach(it -> facts.leave(it, readable.or(failing.others())));
      }
    }
    facts.interrupt(workflow.body(), failing);
    steps(steps, failing);
  }

  /** An undo that only a signal starts can read this signal. */
  private void checkUndos(List<Step> steps, Runs undoing) {
    for (Step step : steps) {
      Ending ending = facts.step(step.id()).orElse(null);
      Runs inner = undoing;
      if (ending != null && step instanceof Step.Task task) {
        Runs standing = ending.completed().or(ending.doubtful());
        task.undo()
            .ifPresent(
                it ->
                    values.checkUndo(
                        task, it, undoing.isEmpty() ? standing : standing.and(undoing)));
      } else if (ending != null
          && step instanceof Step.Wait wait
          && wait.block().filter(it -> !it.undoOn().isEmpty()).isPresent()) {
        inner = undoing.or(ending.result());
      }
      for (List<Step> list : step.inside()) {
        checkUndos(list, inner);
      }
    }
  }

  private Runs steps(List<Step> steps, Runs reaching) {
    Runs rest = reaching;
    for (Step step : steps) {
      rest = step(step, rest);
    }
    return rest;
  }

  private Runs step(Step step, Runs reaching) {
    return switch (step) {
      case Control.Sequence chain -> steps(chain.steps(), reaching);
      case Control.Parallel block ->
          block.branches().stream().map(it -> step(it, reaching)).reduce(reaching, Runs::and);
      case Control.If choice -> branches(choice.branches(), choice.otherwise(), reaching);
      case Control.OnTimeout block -> onTimeout(block, reaching);
      case Control.OnRefusal block -> onRefusal(block, reaching);
      case Control.Commit _ -> reaching;
      case Control.Continue _ -> {
        continued = continued.or(reaching);
        yield facts.choices.none();
      }
      case Step.Switch choice -> choice(choice, reaching);
      case Step.Foreach loop -> foreach(loop, reaching);
      case Step.Repeat loop -> repeat(loop, reaching);
      case Step.Wait wait -> end(pause(wait, reaching));
      case Step.Task _, Step.Child _, Step.Detached _ -> work(step, reaching);
      case Step.Fail _, Step.Finish _ -> simple(step, reaching, facts.choices.none());
    };
  }

  private Runs work(Step step, Runs reaching) {
    Runs stop = inLine.contains(step.id()) ? facts.choices.stop().orElse(null) : null;
    if (stop == null) {
      return simple(step, reaching, reaching.some());
    }
    Runs leaving = reaching.without(stop);
    if (!step.optional()) {
      return simple(step, reaching, leaving);
    }
    read(step, reaching);
    Runs completed = leaving.some();
    Runs doubtful = reaching.without(completed).some();
    facts.add(
        new Ending(
            step, reaching, completed, leaving.without(completed), completed, doubtful, Map.of()));
    return leaving;
  }

  private Runs simple(Step step, Runs reaching, Runs completed) {
    read(step, reaching);
    return end(Ending.of(step, reaching, completed));
  }

  private void read(Step step, Runs reaching) {
    values.checkStep(WrittenOrder.readAtStart(step), reaching, step);
  }

  private Runs end(Ending ending) {
    facts.add(ending);
    boolean canFail = !(ending.step() instanceof Step.Wait wait) || wait.timesOut();
    return ending.step().optional() && canFail
        ? ending.completed().or(ending.failed())
        : ending.completed();
  }

  private Runs branches(List<Control.Branch> branches, List<Step> otherwise, Runs reaching) {
    Runs rest = reaching;
    Runs leaving = facts.choices.none();
    boolean restActs = !otherwise.isEmpty();
    List<Runs> testing = new ArrayList<>();
    for (Control.Branch branch : branches) {
      testing.add(rest);
      failures.note(branch.condition(), rest);
      Runs chosen = values.checkCondition(branch.condition(), rest);
      Runs behind = steps(branch.steps(), chosen);
      // The steps behind a branch that ends the workflow are its 'else'.
      restActs |= behind.isEmpty() && !chosen.isEmpty();
      leaving = leaving.or(behind);
      rest = rest.without(chosen);
    }
    leaving = leaving.or(steps(otherwise, rest));
    for (int i = 0; i < branches.size(); i++) {
      failures.check(
          branches.get(i).condition(), restActs ? testing.get(i) : testing.get(i).without(rest));
    }
    return leaving;
  }

  private Runs choice(Step.Switch choice, Runs reaching) {
    facts.add(Ending.of(choice, reaching, reaching));
    List<Control.Branch> branches = new ArrayList<>();
    for (Step.Case each : choice.cases()) {
      Expr test =
          new Expr.Binary(
              BinaryOperator.IN,
              choice.on(),
              new Expr.ListOf(each.is(), choice.span()),
              choice.span());
      branches.add(new Control.Branch(test, each.steps(), choice.span()));
    }
    return branches(branches, choice.otherwise(), reaching);
  }

  private Runs foreach(Step.Foreach loop, Runs reaching) {
    read(loop, reaching);
    Runs withElements = reaching.some();
    Runs completed = steps(loop.steps(), withElements).or(reaching.without(withElements));
    conditions.forget(loop.as());
    return end(Ending.of(loop, reaching, completed));
  }

  /** The steps behind the loop read its last round. */
  private Runs repeat(Step.Repeat loop, Runs reaching) {
    read(loop, reaching);
    facts.enter(loop, reaching);
    Runs ended = steps(loop.steps(), reaching);
    facts.add(Ending.of(loop, reaching, ended));
    String reader = "the end of each round of '" + loop.id() + "'";
    values.checkClause(loop.values().stream().map(Step.Carry::next).toList(), ended, reader);
    conditions.forget(loop.id());
    Runs done = values.checkCondition(loop.until(), ended);
    failures.note(loop.until(), ended);
    failures.check(loop.until(), ended.without(done));
    values.checkClause(DeclarationTree.expressions(loop.reply()), ended, reader);
    values.checkClause(loop.computedEvery().stream().toList(), ended.without(done), reader);
    facts.leave(loop.steps(), ended.or(reaching.others()));
    return end(Ending.of(loop, reaching, done).withResult(ended, Map.of()));
  }

  private Ending pause(Step.Wait wait, Runs reaching) {
    read(wait, reaching);
    Runs answered = reaching.some();
    Map<Value, Runs> signals = Facts.divide(answered, wait.signals());
    Runs completed = answered;
    Step.Block block = wait.block().orElse(null);
    if (block != null) {
      // The wait has no outcome while its block runs. An early signal skips the block.
      Runs none = facts.choices.none();
      facts.add(new Ending(wait, reaching, reaching.some(), none, none, none, Map.of()));
      Runs ended = steps(block.steps(), reaching.some());
      facts.interrupt(block.steps(), reaching.without(ended));
      completed = block.endsWait() ? answered.or(ended) : answered;
    }
    Ending ending = Ending.of(wait, reaching, completed).withResult(answered, signals);
    facts.add(ending);
    Expr where = wait.answer().where().orElse(null);
    if (where == null) {
      return ending;
    }
    values.checkStep(List.of(where), answered, wait);
    Runs refused = answered.without(conditions.holding(where));
    signals.replaceAll((_, runs) -> runs.without(refused));
    return Ending.of(wait, reaching, completed.without(refused))
        .withResult(answered.without(refused), signals);
  }

  private Runs onTimeout(Control.OnTimeout block, Runs reaching) {
    Ending ending = pause(block.pause(), reaching);
    facts.add(ending);
    Runs outer = continued;
    continued = facts.choices.none();
    Runs leaving = steps(block.steps(), ending.failed());
    if (!leaving.without(askedAgain(block)).isEmpty()) {
      faults.add(
          new Fault(
              DiagnosticCode.BAD_BLOCK,
              block.span(),
              "a path through 'on timeout' of '%s' goes on as if the signal had arrived"
                  .formatted(block.pause().id()),
              "end each path with 'finish', 'fail' or another wait for \"%s\"; to go on without the signal, write 'continue'"
                  .formatted(block.pause().signal().orElse(""))));
    }
    leaving = leaving.or(continued).or(ending.completed());
    continued = outer;
    return leaving;
  }

  /** The refused runs have no effect. Each other failure of the task ends its run. */
  private Runs onRefusal(Control.OnRefusal block, Runs reaching) {
    Step.Task task = block.task();
    Runs answered = work(task, reaching);
    Runs completed = answered.some();
    Runs refused = answered.without(completed);
    Ending stopped = Ending.of(task, reaching, answered);
    Runs failed = stopped.failed().or(refused);
    facts.add(
        new Ending(task, reaching, completed, failed, completed, stopped.doubtful(), Map.of()));
    Runs outer = continued;
    continued = facts.choices.none();
    if (!steps(block.steps(), refused).isEmpty()) {
      faults.add(
          new Fault(
              DiagnosticCode.BAD_BLOCK,
              block.span(),
              "a path through 'on refusal' of '%s' goes on as if the task had completed"
                  .formatted(task.id()),
              "end each path with 'finish' or 'fail'; to go on behind the task without its result,"
                  + " write 'continue'"));
    }
    Runs leaving = completed.or(continued);
    continued = outer;
    return leaving;
  }

  /** Returns the runs in which a later wait gets the signal, or has its own {@code on timeout}. */
  private Runs askedAgain(Control.OnTimeout block) {
    Runs runs = facts.choices.none();
    for (Step step : Step.all(block.steps())) {
      Step inner = step instanceof Control.OnTimeout nested ? nested.pause() : step;
      Ending ending = facts.step(inner.id()).orElse(null);
      if (ending != null
          && inner instanceof Step.Wait wait
          && !Collections.disjoint(wait.signals(), block.pause().signals())) {
        runs = runs.or(step instanceof Control.OnTimeout ? ending.started() : ending.result());
      }
    }
    return runs;
  }
}
