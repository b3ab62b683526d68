package io.distric.workflow.state;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Step;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.TakenSignals;
import io.distric.workflow.state.steps.TakenSignals.Stage;
import io.distric.workflow.state.steps.TakenSignals.Taken;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.tables.InstanceTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far an instance is with a signal that it has got. It follows from the replicated state alone,
 * so each coordinator can answer a request, and also its repetition.
 */
public enum SignalProgress {
  /** The open instance holds the signal, or runs the steps that follow its wait. */
  PENDING,
  /** A wait has taken it. Then a later wait has begun, no step runs, or the instance completed. */
  USED,
  /** No wait has taken the signal, and the instance has ended or a retry has dropped it. */
  UNUSED,
  /** A wait has taken it, but the steps after it were stopped, or the instance did not complete. */
  INTERRUPTED;

  /** Returns the progress in an open instance. */
  static SignalProgress ofOpen(InstanceState open, long signal, InstanceTable instances) {
    TakenSignals taken = open.attempts.taken();
    if (has(at(taken, Stage.INTERRUPTED), signal)) {
      return INTERRUPTED;
    }
    if (has(at(taken, Stage.DROPPED), signal)) {
      return UNUSED;
    }
    boolean pending =
        has(held(open.signals), signal)
            || taken.all().stream()
                .anyMatch(it -> it.id() == signal && it.isOpen() && hasWork(open, it, instances));
    return pending || (open.header.plan.source.replies() && turnsOver(open, instances))
        ? PENDING
        : USED;
  }

  /**
   * Returns whether a loop around a loop with a reply is about to begin its next round. Until then,
   * the state has the last inner values twice: in the inner loop, and in what the outer one
   * carries.
   */
  private static boolean turnsOver(InstanceState instance, InstanceTable instances) {
    if (instance.phase != Phase.MAIN || instance.header.isStopped()) {
      return false;
    }
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task == null || task.stage() != TaskState.Stage.NESTED) {
        continue;
      }
      boolean repeats = node.work() instanceof PlanNode.Repeat;
      if (repeats && isBusy(node, task) && hasInnerReply(instance, node.id())) {
        return true;
      }
      if ((repeats || node.work() instanceof PlanNode.Block)
          && nested(task, instances).anyMatch(it -> turnsOver(it, instances))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasInnerReply(InstanceState instance, String loop) {
    return instance.header.plan.source.allSteps().stream()
        .filter(it -> it.id().equals(loop))
        .flatMap(it -> Step.all(List.of(it)).stream())
        .anyMatch(
            it ->
                it instanceof Step.Repeat inner
                    && !inner.id().equals(loop)
                    && inner.reply().isPresent());
  }

  /** Returns the progress in a dead letter, or in a nested instance that was stopped. */
  static SignalProgress ofStopped(List<Signal> held, TakenSignals taken, long signal) {
    return atEnd(unused(held, taken), unfinished(taken), signal);
  }

  /** Returns the progress in an instance that has ended. */
  static SignalProgress of(InstanceRecord ended, long signal) {
    TaggedFields fields = ended.fields();
    return atEnd(
        ids(fields.bytes(Field.HELD_SIGNALS)), ids(fields.bytes(Field.TAKEN_SIGNALS)), signal);
  }

  /**
   * Adds the unused and the interrupted signals of an instance to the fields of its last record.
   */
  static TaggedFields addTo(TaggedFields fields, InstanceState ended, Status status) {
    TakenSignals taken = ended.attempts.taken();
    LongStream interrupted =
        status == Status.COMPLETED ? at(taken, Stage.INTERRUPTED) : unfinished(taken);
    return with(
        with(fields, Field.HELD_SIGNALS, unused(ended.signals, taken)),
        Field.TAKEN_SIGNALS,
        interrupted);
  }

  private static SignalProgress atEnd(LongStream held, LongStream interrupted, long signal) {
    if (has(held, signal)) {
      return UNUSED;
    }
    return has(interrupted, signal) ? INTERRUPTED : USED;
  }

  private static boolean has(LongStream ids, long signal) {
    return ids.anyMatch(id -> id == signal);
  }

  private static LongStream held(List<Signal> signals) {
    return signals.stream().mapToLong(Signal::id).filter(id -> id != Signal.NO_ID);
  }

  private static LongStream unused(List<Signal> held, TakenSignals taken) {
    return LongStream.concat(held(held), at(taken, Stage.DROPPED));
  }

  private static LongStream unfinished(TakenSignals taken) {
    return taken.all().stream()
        .filter(it -> it.isOpen() || it.stage() == Stage.INTERRUPTED)
        .mapToLong(Taken::id);
  }

  private static LongStream at(TakenSignals taken, Stage stage) {
    return taken.all().stream().filter(it -> it.stage() == stage).mapToLong(Taken::id);
  }

  private static boolean hasWork(InstanceState holder, Taken signal, InstanceTable instances) {
    return !isIdle(holder, instances)
        || awaitsReply(holder, signal, instances)
        || precedesPause(holder, signal, instances);
  }

  /** Returns whether the wait of a signal is in an open round with a {@code reply}. */
  public static boolean awaitsReply(InstanceState holder, Taken signal, InstanceTable instances) {
    return around(holder, signal, instances).stream().anyMatch(it -> it.header.plan.replies());
  }

  /** Returns whether a loop after the wait of a signal is between two of its rounds. */
  private static boolean precedesPause(
      InstanceState holder, Taken signal, InstanceTable instances) {
    List<InstanceState> chain = around(holder, signal, instances);
    for (int depth = 0; depth < chain.size(); depth++) {
      InstanceState instance = chain.get(depth);
      PlanNode own = instance.header.plan.named(signal.path().get(depth).id());
      if (own != null
          && instance.header.plan.followers(own.ordinal()).stream()
              .anyMatch(it -> it != own.ordinal() && pauses(instance.tasks.get(it), instances))) {
        return true;
      }
    }
    return false;
  }

  private static boolean pauses(@Nullable TaskState task, InstanceTable instances) {
    return task != null
        && task.stage() == TaskState.Stage.NESTED
        && (task.due() != Long.MAX_VALUE
            || nested(task, instances)
                .flatMap(it -> it.tasks.stream())
                .anyMatch(it -> pauses(it, instances)));
  }

  /** Returns the open instances around the wait of a signal, the outermost one first. */
  private static List<InstanceState> around(
      InstanceState holder, Taken signal, InstanceTable instances) {
    List<InstanceState> chain = new ArrayList<>(List.of(holder));
    for (TakenSignals.Step step : signal.path().subList(0, signal.path().size() - 1)) {
      PlanNode node = chain.getLast().header.plan.named(step.id());
      Optional<InstanceState> next =
          nested(node == null ? null : chain.getLast().tasks.get(node.ordinal()), instances)
              .filter(it -> Objects.requireNonNull(it.header.nesting).number() == step.number())
              .findFirst();
      if (next.isEmpty()) {
        break;
      }
      chain.add(next.get());
    }
    return chain;
  }

  private static Stream<InstanceState> nested(@Nullable TaskState task, InstanceTable instances) {
    NestedRuns runs = NestedRuns.of(task);
    return runs == null
        ? Stream.empty()
        : runs.open().stream().flatMap(id -> Stream.ofNullable(instances.get(id)));
  }

  /** Returns whether all open steps wait, also in nested instances, and no pause holds one back. */
  private static boolean isIdle(InstanceState instance, InstanceTable instances) {
    if (instance.phase != Phase.MAIN || instance.header.isStopped()) {
      return false;
    }
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task != null && isBusy(node, task)) {
        return false;
      }
    }
    return instance.openNested(instances::get).stream().allMatch(it -> isIdle(it, instances));
  }

  private static boolean isBusy(PlanNode node, TaskState task) {
    if (task.stage() == TaskState.Stage.NESTED) {
      boolean pauses =
          node.work() instanceof PlanNode.Repeat loop
              && (loop.everyMillis() > 0 || loop.every() != null);
      return task.due() != Long.MAX_VALUE && !pauses;
    }
    return !task.stage().ended()
        && (task.stage() != TaskState.Stage.PAUSED || node.work() instanceof PlanNode.Detach)
        && task.stage() != TaskState.Stage.RESET;
  }

  private static TaggedFields with(TaggedFields fields, Field field, LongStream ids) {
    long[] all = ids.toArray();
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * all.length);
    bytes.asLongBuffer().put(all);
    return all.length == 0 ? fields : fields.withBytes(field, bytes.array());
  }

  private static LongStream ids(byte @Nullable [] stored) {
    if (stored == null) {
      return LongStream.empty();
    }
    long[] all = new long[stored.length / Long.BYTES];
    ByteBuffer.wrap(stored).asLongBuffer().get(all);
    return LongStream.of(all);
  }
}
