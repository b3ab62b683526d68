package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.DiagnosticCode;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds waits, and steps that end the workflow, which do not hold back the tasks beside them. */
final class OrderSlips {

  /** The number of tasks that one warning names. */
  private static final int NAMED_MAX = 3;

  private final Flow flow;
  private final Reads reads;
  private final Surroundings surroundings;
  private final Slips slips;

  /** The tasks and children of the main part, in the order of the source. */
  private final List<FlowStep> tasks;

  /** The steps for which a task or child waits. */
  private final BitSet awaited = new BitSet();

  /** The steps for which a task with an effect waits. */
  private final BitSet awaitedByEffect = new BitSet();

  private final Set<FlowStep> early = new HashSet<>();

  OrderSlips(Flow flow, Reads reads, Surroundings surroundings, Slips slips) {
    this.flow = flow;
    this.reads = reads;
    this.surroundings = surroundings;
    this.slips = slips;
    this.tasks =
        flow.order.steps.stream().filter(it -> it.isTaskOrStart() && !it.onFailure).toList();
    tasks.forEach(task -> awaited.or(task.before));
    tasks.stream().filter(FlowStep::hasEffect).forEach(task -> awaitedByEffect.or(task.before));
  }

  /** Reports the slips, and returns the tasks that start too early. */
  Set<FlowStep> find() {
    List<FlowStep> main = flow.steps.stream().filter(it -> !it.onFailure).toList();
    main.stream().filter(FlowStep::isApproval).forEach(this::checkApproval);
    main.stream().filter(FlowStep::endsWorkflow).forEach(this::checkEnding);
    for (FlowStep step : main) {
      if (step.source instanceof Step.Wait wait && !step.isApproval() && !slips.isOrdered()) {
        checkWait(step, wait);
      }
    }
    return early;
  }

  /** An approval in a child holds back the steps of the parent. */
  private void checkApproval(FlowStep approval) {
    if (!awaited.get(approval.index) && !surroundings.isChild(flow.workflow)) {
      report(
          DiagnosticCode.APPROVAL_IDLE,
          approval,
          task -> !flow.isUndone(task),
          "no task waits for the approval '%s', and step '%s' runs without it",
          (_, task) ->
              "add 'after' to '%s'; if it only asks for the answer, put it into while { … } of the wait"
                  .formatted(task.id()));
    }
  }

  /** If other tasks wait for the step, only those are suspect that wait for the values it tests. */
  private void checkEnding(FlowStep ending) {
    List<Expr.Path> tested = ending.testedPaths();
    BitSet sources = new BitSet();
    for (Expr.Path path : tested) {
      FlowStep source = flow.order.named(path.head());
      if (source != null) {
        sources.set(source.index);
      }
    }
    BitSet testers = testers(ending, tested);
    boolean holdsBack = awaitedByEffect.get(ending.index);
    report(
        DiagnosticCode.HOLDS_NOTHING_BACK,
        ending,
        task ->
            (!holdsBack || task.before.intersects(sources))
                && task.hasEffect()
                && !(flow.isUndone(task) && ending.failsWorkflow())
                && !testers.get(task.index),
        "step '%2$s' does not wait for '%1$s', so it also runs if '%1$s' ends the workflow",
        OrderSlips::addAfter);
  }

  /**
   * A task above a wait usually asks for its signal, and so does any task if the signal is read.
   */
  private void checkWait(FlowStep step, Step.Wait wait) {
    if (!awaited.get(step.index) && wait.block().isEmpty() && reads.of(step.id()).isEmpty()) {
      report(
          DiagnosticCode.HOLDS_NOTHING_BACK,
          step,
          task -> task.index > step.index && task.hasEffect() && isInSameInstance(task, step),
          "no task waits for '%s', and step '%s' runs without it",
          OrderSlips::addAfter);
    }
  }

  private static boolean isInSameInstance(FlowStep task, FlowStep wait) {
    return wait.owner == null || wait.owner.contains(task);
  }

  /** Returns the steps that test one of some values themselves, with the steps inside them. */
  private BitSet testers(FlowStep ending, List<Expr.Path> tested) {
    BitSet testers = new BitSet();
    for (Expr.Path path : tested) {
      boolean isValue = path.head().equals("input") || flow.order.named(path.head()) != null;
      for (FlowStep step : isValue ? reads.testers(path) : List.<FlowStep>of()) {
        if (!step.contains(ending)) {
          testers.set(step.index, step.end);
        }
      }
    }
    return testers;
  }

  /** A step has only one {@code after}. */
  private static String addAfter(FlowStep guard, FlowStep task) {
    List<String> after = task.source.after();
    return after.isEmpty()
        ? "add 'after %s' to '%s'".formatted(guard.id(), task.id())
        : "write 'after %s, %s' in '%s'".formatted(String.join(", ", after), guard.id(), task.id());
  }

  /** Reports the first suspect tasks beside a guard. The texts get the guard and the first task. */
  private void report(
      DiagnosticCode code,
      FlowStep guard,
      Predicate<FlowStep> suspect,
      String message,
      BiFunction<FlowStep, FlowStep, String> remedy) {
    if (slips.isIntended(code, guard)) {
      return;
    }
    List<FlowStep> found =
        tasks.stream()
            .filter(it -> !it.follows(guard) && !guard.follows(it) && !it.isAlternativeOf(guard))
            .filter(suspect)
            .filter(it -> flow.runBeside(guard, it) && !slips.isIntended(code, it))
            .limit(guard.isApproval() ? 1 : NAMED_MAX)
            .toList();
    if (found.isEmpty()) {
      return;
    }
    FlowStep task = found.getFirst();
    // One warning is enough for an approval and the step that tests its answer.
    if (early.add(task) || guard.isApproval()) {
      slips.add(
          code,
          guard,
          message.formatted(guard.id(), task.id()) + further(found.subList(1, found.size())),
          slips.byForm(
              remedy.apply(guard.outermostWithout(task), task.outermostWithout(guard)),
              "move '%s' behind the 'parallel'".formatted(task.id())));
    }
  }

  private static String further(List<FlowStep> others) {
    String start = others.size() == 1 ? "; so does '" : "; so do '";
    return others.isEmpty()
        ? ""
        : others.stream().map(FlowStep::id).collect(Collectors.joining("' and '", start, "'"));
  }
}
