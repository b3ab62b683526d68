package io.distric.workflow.decide.signals;

import io.distric.api.InstanceRecord;
import io.distric.api.SignalStatus;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields.Field;
import io.distric.command.UpgradeMark;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalStart;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Passes the unused signals with {@code start} from an ended instance to the next one with its key.
 * {@code UnusedSignals} reports each signal that finds no other holder.
 *
 * @param forRestart whether an operator has undone the instance in order to restart it
 * @param outermost the instance around a child that has failed or was cancelled; else null
 */
public record SignalSuccession(
    InstanceState ended, Status status, boolean forRestart, @Nullable UUID outermost) {

  /** Returns the succession if an instance ends with signals, or can keep its key; else null. */
  public static @Nullable SignalSuccession of(InstanceDraft instance) {
    InstanceRecord end = instance.finished();
    if (end == null
        || instance.header().start.key() == null
        || !instance.has(EngineFeature.STARTING_SIGNALS)) {
      return null;
    }
    boolean forRestart =
        end.status() == Status.CANCELLED
            && !instance.isAborted()
            && instance.header().fields.text(Field.UNDO) != null;
    boolean isStoppedChild =
        instance.header().nesting != null
            && (end.status() == Status.FAILED || end.status() == Status.CANCELLED)
            && instance.has(EngineFeature.FAILED_CHILDREN);
    UUID outermost = isStoppedChild ? instance.lineage().outermost().header.id() : null;
    return forRestart || isStoppedChild || !instance.signals().isEmpty()
        ? new SignalSuccession(instance.toState(), end.status(), forRestart, outermost)
        : null;
  }

  /** Passes the signals on. Call it after the follow-ups of the end. */
  public void passOn(StartingSignals starts, Decider decider, Turn turn) {
    EngineState state = starts.state();
    UUID outer = outermost;
    if (outer != null) {
      var _ = decider.decide(it -> new ChildHolds(state).begin(it, ended.header, outer));
    }
    if (forRestart && owner(state) == null) {
      var _ = decider.decide(it -> new RestartHolds(state).begin(it, ended.header));
    }
    if (forRestart || status == Status.COMPLETED || status == Status.COMPENSATED) {
      passAll(starts, decider, turn);
    }
    // The way of these signals can end here, so their repetitions must find this instance.
    List<Signal> rest =
        status == Status.FAILED ? ended.signals : state.unusedSignals.leftBy(ended.header.id());
    if (rest.stream().anyMatch(Signal::hasPassed)) {
      var _ = decider.decide(it -> rest.forEach(signal -> link(state, it, ended, signal)));
    }
  }

  private @Nullable UUID owner(EngineState state) {
    return state.openOrFailedWithKey(
        ended.header.plan.workflow, Objects.requireNonNull(ended.header.start.key()));
  }

  private void passAll(StartingSignals starts, Decider decider, Turn turn) {
    EngineState state = starts.state();
    List<Signal> left =
        passable(state, ended, state.unusedSignals.leftBy(ended.header.id())).stream()
            .filter(it -> it.start() != null)
            .filter(it -> forRestart || it.requireStart().stage() != SignalStart.Stage.LAST)
            .toList();
    for (int i = 0; i < left.size(); i++) {
      Signal next = left.get(i);
      List<Signal> rest = left.subList(i, left.size());
      UUID owner = owner(state);
      if (owner == null && !forRestart) {
        if (decider.decide(it -> startNext(starts, it, rest, turn)) == Outcome.Done.DONE) {
          state.unusedSignals.passedOn(ended.header.id(), rest);
          return;
        }
      } else if (decider.decide(it -> give(starts, it, leaving(state, next), owner))
          == Outcome.Done.DONE) {
        state.unusedSignals.passedOn(ended.header.id(), List.of(next));
      }
    }
  }

  /** An answer to an approval is meant for the instance that has got it. */
  private static List<Signal> passable(
      EngineState state, InstanceState holder, List<Signal> signals) {
    Map<String, Boolean> byName = new TreeMap<>();
    return signals.stream()
        .filter(it -> it.start() != null || it.isKept())
        .filter(
            it ->
                byName.computeIfAbsent(
                    it.name(), _ -> !SignalAdmission.isAnswer(state, holder, it)))
        .toList();
  }

  private void startNext(
      StartingSignals starts, Decision decision, List<Signal> signals, Turn turn) {
    SignalStart start = signals.getFirst().requireStart().at(SignalStart.Stage.LAST);
    Signal first = signals.getFirst().with(start.with(withVersion(starts.state(), start.run())));
    List<Signal> behind = signals.stream().skip(1).map(Signal::passed).toList();
    rejectIf(
        decision, starts.start(decision, RoutedSignal.from(ended.header, first), behind, turn));
  }

  /**
   * The next instance must not lose the correction of a move or a restart. It also gets the version
   * of the ended one if the partition has removed the unused definition of the signal. The {@link
   * UpgradeMark} goes with the version.
   */
  private Command.Run withVersion(EngineState state, Command.Run run) {
    InstanceHeader last = ended.header;
    Map<String, Long> had = ChildWorkflows.of(last.fields).versions();
    boolean isUsable =
        run.version() >= last.plan.version
            && (UpgradeMark.isIn(run.fields()) || !UpgradeMark.isIn(last.fields))
            && state.definitions.has(run.workflow(), run.version())
            && ChildWorkflows.of(run.fields()).versions().entrySet().stream()
                .allMatch(
                    it ->
                        it.getValue() >= had.getOrDefault(it.getKey(), 0L)
                            && state.definitions.has(it.getKey(), it.getValue()));
    return isUsable
        ? run
        : new Command.Run(
                run.ruleId(),
                run.workflow(),
                last.plan.version,
                run.input(),
                run.options(),
                run.fields()
                    .without(Field.CHILD_WORKFLOWS)
                    .with(Field.CHILD_WORKFLOWS, last.fields.text(Field.CHILD_WORKFLOWS)))
            .marked(UpgradeMark.isIn(last.fields));
  }

  private RoutedSignal leaving(EngineState state, Signal signal) {
    SignalStart start = signal.passed().requireStart();
    return RoutedSignal.from(
        ended.header, signal.with(start.with(withVersion(state, start.run()))));
  }

  /** Gives a signal to the owner of its key. Without an owner, it waits for the restart. */
  static void give(
      StartingSignals starts, Decision decision, RoutedSignal routed, @Nullable UUID owner) {
    EngineState state = starts.state();
    InstanceState receiver = owner == null ? null : state.openOrFailed(owner);
    if (receiver == null) {
      starts.keepForRestart(decision, routed);
    } else if (state.instances.slot(receiver.header.id()) == null) {
      rejectIf(decision, StartingSignals.keepIn(state, decision, receiver, routed.signal()));
    } else {
      SignalDelivery.deliver(
          state, decision, receiver, routed.signal(), SignalDelivery.Address.KEY);
      if (decision.outcome() == Outcome.Done.DONE) {
        arrived(state, decision, receiver, routed.signal());
      }
    }
  }

  static void rejectIf(Decision decision, @Nullable String refusal) {
    if (refusal != null) {
      decision.reject(Outcome.Reason.NOT_POSSIBLE, refusal);
    }
  }

  /** Moves the signals of a dead letter to its restart, if that has the same business key. */
  public static void toRestart(EngineState state, UUID ended, InstanceDraft restart) {
    InstanceState failed = state.deadLetters.get(ended);
    if (failed == null
        || restart.plan().isUnusable()
        || !Objects.equals(failed.header.start.key(), restart.header().start.key())) {
      return;
    }
    List<Signal> moved =
        passable(state, restart.toState(), passable(state, failed, failed.signals));
    if (!moved.isEmpty()) {
      restart.keepAll(moved.stream().map(Signal::passed).toList());
      List<Signal> rest = failed.signals.stream().filter(it -> !moved.contains(it)).toList();
      restart
          .decision()
          .change(state.deadLetters, new DeadLetters.Replaced(failed.withSignals(rest)));
    }
  }

  /** Publishes the receiver of a signal that has passed on or was kept. Ignores other signals. */
  static void arrived(EngineState state, Decision decision, InstanceState receiver, Signal signal) {
    if (signal.hasPassed()) {
      RoutedSignal routed = RoutedSignal.from(receiver.header, signal);
      var _ =
          RuleSignals.report(decision, routed, SignalStatus.DELIVERED, receiver.header.id(), null);
      link(state, decision, receiver, signal);
    } else if (signal.isKept()) {
      RoutedSignal routed = RoutedSignal.from(receiver.header, signal);
      var _ =
          RuleSignals.report(decision, routed, SignalStatus.DELIVERED, receiver.header.id(), null);
      new Strays(state, decision).settle(routed, SignalStatus.DELIVERED, receiver.header.id());
      SignalDelivery.link(state, decision, receiver, signal);
    }
  }

  /** Lets a repetition of its message find the receiver of a signal that has passed on. */
  static void link(EngineState state, Decision decision, InstanceState receiver, Signal signal) {
    if (signal.hasPassed()) {
      decision.change(
          state.dedup,
          RestartLinks.toReceiver(
              signal.id(), signal.requireStart().place(), receiver.header.id(), decision.now()));
    }
  }
}
