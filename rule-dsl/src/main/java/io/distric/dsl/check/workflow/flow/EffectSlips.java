package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.task.FailIf;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds effects that stand, although their workflow gives up or does not learn of them. */
final class EffectSlips {

  private final Flow flow;
  private final Reads reads;
  private final Surroundings surroundings;
  private final Slips slips;

  /** The steps before {@code on failure}. */
  private final List<FlowStep> main;

  /** The tasks with an undo, and the children with such tasks. */
  private final List<FlowStep> undoable;

  EffectSlips(Flow flow, Reads reads, Surroundings surroundings, Slips slips) {
    this.flow = flow;
    this.reads = reads;
    this.surroundings = surroundings;
    this.slips = slips;
    this.main = flow.steps.stream().filter(it -> !it.onFailure).toList();
    this.undoable =
        main.stream()
            .filter(FlowStep::hasEffect)
            .filter(it -> surroundings.firstIn(it.source, EffectSlips::hasUndo).isPresent())
            .toList();
  }

  private static boolean hasUndo(Step step) {
    return step instanceof Step.Task task && task.undo().isPresent();
  }

  /**
   * Reports the slips.
   *
   * @param early the tasks of which other warnings say that they do not wait for a step
   */
  void find(Set<FlowStep> early) {
    List<FlowStep> finishes = main.stream().filter(it -> it.source instanceof Step.Finish).toList();
    for (FlowStep finish : finishes) {
      checkElement(finish);
      checkKeptEffect(finish);
    }
    for (FlowStep step : main) {
      Step booking = step.hasEffect() ? bookingIn(step).orElse(null) : null;
      if (booking != null) {
        checkCompensation(step, booking);
        checkStop(step, booking, early.contains(step) ? List.of() : finishes);
      }
    }
  }

  /** A finish that holds back no task of its element is the end of a search. */
  private void checkElement(FlowStep finish) {
    FlowStep loop = finish.owner;
    if (loop != null
        && loop.source instanceof Step.Foreach
        && flow.order.inside(loop).stream()
            .anyMatch(it -> it.hasEffect() && (it.follows(finish) || it.isAlternativeOf(finish)))) {
      slips.add(
          DiagnosticCode.FINISH_IN_FOREACH,
          finish,
          "'%s' ends the whole workflow, so '%s' also leaves out the other elements"
              .formatted(finish.id(), loop.id()),
          slips.byForm(
              "to leave out one element, give its steps an 'if', or filter the list",
              "to leave out one element, put its steps into if … { }, or filter the list"));
    }
  }

  private void checkKeptEffect(FlowStep finish) {
    List<FlowStep> tested =
        finish.testedPaths().stream()
            .flatMap(it -> Stream.ofNullable(flow.order.named(it.head())))
            .toList();
    undoable.stream()
        .filter(task -> finish.follows(task) && isGivenUp(task, finish, tested))
        .filter(task -> !isTakenBack(task, finish) && !flow.isCommitted(task, finish))
        .filter(task -> !isBeyondReturn(task, finish))
        .findFirst()
        .ifPresent(
            task ->
                slips.add(
                    DiagnosticCode.FINISH_KEEPS_EFFECT,
                    finish,
                    "'%s' completes the workflow without undoing '%s'"
                        .formatted(finish.id(), task.id()),
                    slips.byForm(
                        "to undo it, use 'fail' and on failure { compensate }",
                        "to undo it, use 'fail'; to keep its effect, write 'commit' above '%s'"
                            .formatted(finish.id()))));
  }

  /**
   * Returns whether a finish depends on an outcome that was unknown when a task ran. A loop after
   * the task does not count, because a finish is its usual end.
   */
  private boolean isGivenUp(FlowStep task, FlowStep finish, List<FlowStep> tested) {
    return tested.stream().anyMatch(it -> !it.equals(task) && !task.follows(it))
        && finish.owners().stream()
            .noneMatch(it -> it.source instanceof Step.Repeat && !it.contains(task))
        && !flow.running(finish).and(flow.running(task)).isNever()
        && (!Subjects.isKnown(task, finish)
            || flow.running(finish).allows(flow.subjects.of(task).getFirst().outcomes.getFirst()));
  }

  /** Returns whether a later effect keeps {@code auto_undo} from undoing a task anyway. */
  private boolean isBeyondReturn(FlowStep task, FlowStep finish) {
    return slips.isOrdered()
        && flow.workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty()
        && main.stream()
            .filter(
                it ->
                    it.follows(task)
                        && finish.follows(it)
                        && !finish.isInRefusalOf(it)
                        && Objects.equals(it.parent, task.parent))
            .anyMatch(
                it ->
                    it.source instanceof Step.Task later
                        && it.hasEffect()
                        && !hasUndo(later)
                        && !later.optional());
  }

  /** Returns whether a signal, or a task that equals its undo, reverses a task before a finish. */
  private boolean isTakenBack(FlowStep step, FlowStep finish) {
    for (FlowStep around : step.owners()) {
      if (around.source instanceof Step.Wait wait
          && wait.block().filter(it -> !it.undoOn().isEmpty()).isPresent()
          && !around.contains(finish)) {
        return true;
      }
    }
    if (!(step.source instanceof Step.Task task)) {
      return false;
    }
    Step.Undo undo = task.undo().orElseThrow();
    List<String> target = Bookings.target(undo.type(), undo.params());
    return main.stream()
        .filter(it -> it.follows(step) && finish.follows(it))
        .anyMatch(
            it ->
                it.source instanceof Step.Task later
                    && !hasUndo(later)
                    && Bookings.target(later.type(), later.params()).equals(target));
  }

  /** Returns the step if it is a booking without an undo, or such a task of its child. */
  private Optional<Step> bookingIn(FlowStep step) {
    boolean isRead = step.source instanceof Step.Child || !reads.of(step.id()).isEmpty();
    return surroundings.firstIn(step.source, it -> Bookings.isWithoutUndo(it, isRead));
  }

  /** A capture needs no undo of its own, because it completes an authorisation that has one. */
  private void checkCompensation(FlowStep step, Step booking) {
    if (flow.workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty()
        || !(booking instanceof Step.Task task)
        || task.options().idempotencyKey().isPresent()
        || Bookings.words(task).contains("capture")) {
      return;
    }
    FlowStep undone =
        undoable.stream()
            .filter(it -> step.follows(it) && canBothRun(it, step))
            .findFirst()
            .orElse(null);
    if (undone == null) {
      return;
    }
    main.stream()
        .filter(
            it ->
                it.follows(step)
                    && canFail(it.source)
                    && canBothRun(step, it)
                    && !flow.isCommitted(undone, it))
        .findFirst()
        .ifPresent(
            later ->
                slips.add(
                    DiagnosticCode.BOOKING_NOT_UNDONE,
                    step,
                    "if '%s' fails, '%s' is undone, but '%s' has no undo; a retry can then repeat it"
                        .formatted(later.id(), undone.id(), task.id()),
                    "give '%s' an undo or an idempotency_key".formatted(task.id())));
  }

  /** A refused task counts as not run, because it has no effect. */
  private boolean canBothRun(FlowStep one, FlowStep other) {
    return !other.isInRefusalOf(one) && !flow.running(one).and(flow.running(other)).isNever();
  }

  private static boolean canFail(Step step) {
    return !step.optional()
        && switch (step) {
          case Step.Task task ->
              (!task.type().equals("core.echo") && !task.type().equals("core.noop"))
                  || !FailIf.of(task.options()).isEmpty();
          case Step.Wait wait -> wait.timesOut();
          case Step.Fail _, Step.Child _ -> true;
          case Step.Switch _,
              Step.Foreach _,
              Step.Repeat _,
              Step.Finish _,
              Control _,
              Step.Detached _ ->
              false;
        };
  }

  private void checkStop(FlowStep step, Step booking, List<FlowStep> finishes) {
    Stream.concat(
            step.owners().stream().filter(it -> it.source instanceof Step.Wait),
            finishes.stream().filter(it -> flow.runBeside(it, step)))
        .findFirst()
        .ifPresent(
            stop ->
                slips.add(
                    DiagnosticCode.BOOKING_STOPPED,
                    step,
                    "'%s' can stop '%s' after it has had its effect, and the workflow does not get its result"
                        .formatted(stop.id(), booking.id()),
                    (stop.endsWorkflow()
                                ? slips.byForm(
                                    "let '%2$s' wait for '%1$s'",
                                    "move '%2$s' behind the 'parallel'")
                                : "move '%s' out of the while of '%s'")
                            .formatted(step.id(), stop.id())
                        + ", or give '%s' an undo".formatted(booking.id())));
  }
}
