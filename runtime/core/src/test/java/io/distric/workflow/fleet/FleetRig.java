package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;
import io.distric.command.Entry;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** An engine with rules and workflows, whose one worker confirms the ends of attempts. */
final class FleetRig {
  static final long LEASE = 10_000;

  final StartRig starts;
  final EngineRig rig;
  final List<Assignment> assigned = new ArrayList<>();
  final List<InstanceRecord> finished = new ArrayList<>();

  FleetRig(String text) {
    this(text, EngineFeature.LEVEL_MAX);
  }

  FleetRig(String text, int level) {
    starts = new StartRig(text, level);
    rig = starts.world.rig;
    offer("w/1", 100);
    rig.apply(usualLimits());
  }

  void offer(String session, int slots, String... keys) {
    rig.reservations =
        List.of(new Entry.SlotReservation("w", session, List.of(keys), slots, LEASE));
  }

  /** Returns the command that lets a task lose as many workers as it can on a node. */
  static Command usualLimits() {
    EngineLimits it = EngineLimits.INITIAL;
    return new Command.Configure(
        new EngineLimits(
            it.timeoutMillis(),
            it.attemptsMax(),
            2,
            it.resultBytesMax(),
            it.dedupWindowMillis(),
            it.dedupBytesMax(),
            it.definitionsIdleMax(),
            it.timersPerAdvance()));
  }

  /** Sends a message, which has single instead of double quotes. Returns its instance. */
  UUID send(String message) {
    return EngineRig.instance(apply(starts.message(message)));
  }

  /** Applies commands, also to an engine that is restored from a snapshot, which must agree. */
  Applied apply(Command... commands) {
    PartitionEngine restored = rig.restored();
    Applied applied = rig.apply(commands);
    rig.applyRest(restored, rig.log.size() - 1);
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(restored));
    assigned.addAll(applied.assignments());
    finished.addAll(applied.finished());
    return applied;
  }

  List<String> advance(long millis) {
    rig.now += millis;
    return EngineRig.steps(apply(new Command.Advance()));
  }

  List<String> complete(Assignment task, String result) {
    return EngineRig.steps(apply(EngineRig.completion(task, result.replace('\'', '"'))));
  }

  List<String> confirm(Assignment task) {
    return EngineRig.steps(apply(new Command.ConfirmEnd(task.task(), task.attempt())));
  }

  Assignment last() {
    return assigned.getLast();
  }

  /** Returns the keys of the demands that not every worker meets. */
  List<String> demands() {
    return rig.engine.gauges().specialDemands().keySet().stream().map(TaskDemand::key).toList();
  }

  String waitingFor(UUID instance, String step) {
    return String.valueOf(EngineRig.task(starts.open(instance), step).waitingFor());
  }

  /** Returns the code and the message of the error of the instance that has ended last. */
  String error() {
    Event.Failure error = Objects.requireNonNull(finished.getLast().error());
    return error.code() + ": " + error.message();
  }
}
