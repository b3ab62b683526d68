package io.distric.workflow.state.views;

import io.distric.api.ConditionFault;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.Finishing;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.PastAttempt;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts instances to the records that queries and the history return. */
public final class InstanceRecords {

  private InstanceRecords() {}

  /**
   * Converts the instance that was found by its id, and says for which event each waiting task
   * waits. The result is empty if there is none, or if it is a nested instance that has completed.
   *
   * @param instances returns the open instance with an id, or null
   * @param failed the dead letter, or null
   * @param limits the limits for which tasks wait
   */
  public static Optional<InstanceRecord> found(
      UUID id,
      Function<UUID, @Nullable InstanceState> instances,
      @Nullable InstanceState failed,
      @Nullable LimitReasons limits) {
    InstanceState open = instances.apply(id);
    if (open != null) {
      return Optional.of(open)
          .filter(it -> it.phase != Phase.HELD)
          .map(it -> ofOpen(Lineage.of(it, instances), limits))
          .map(record -> withLaterSteps(record, open))
          .map(record -> EffectLists.addTo(record, open, instances));
    }
    if (failed == null) {
      return Optional.empty();
    }
    Lineage alone = new Lineage(List.of(failed));
    InstanceRecord record = of(alone, Status.FAILED, null, DeadLetter.endedAt(failed), null);
    return Optional.of(EffectLists.addTo(WaitingSignals.addTo(record, alone), failed, _ -> null));
  }

  private static InstanceRecord withLaterSteps(InstanceRecord record, InstanceState open) {
    return record.with(
        record.fields().with(TaggedFields.Field.LATER_STEPS, WaitingFor.laterSteps(open)));
  }

  /** Converts an open instance. */
  public static InstanceRecord ofOpen(Lineage lineage, @Nullable LimitReasons limits) {
    InstanceState open = lineage.instance();
    InstanceRecord record = of(lineage, open.status(), null, 0, limits, true);
    return EffectLists.addStranded(WaitingSignals.addTo(record, lineage), open.effects);
  }

  /**
   * Converts an instance.
   *
   * @param completedAt time of its end; 0: it has not ended
   * @param limits see {@link #found}; null: do not explain why tasks wait
   */
  public static InstanceRecord of(
      Lineage lineage,
      Status status,
      byte @Nullable [] output,
      long completedAt,
      @Nullable LimitReasons limits) {
    return of(lineage, status, output, completedAt, limits, false);
  }

  private static InstanceRecord of(
      Lineage lineage,
      Status status,
      byte @Nullable [] output,
      long completedAt,
      @Nullable LimitReasons limits,
      boolean withWaitIds) {
    InstanceState state = lineage.instance();
    InstanceHeader header = state.header;
    TaggedFields fields = ConditionFault.addTo(fields(header), state.attempts.faults());
    return new InstanceRecord(
        header.id(),
        header.plan.workflow,
        header.plan.version,
        status,
        header.messageId,
        header.ruleId,
        header.input,
        output,
        Finishing.shown(state),
        header.createdAt,
        completedAt,
        tasks(state, limits),
        state
            .attempts
            .logs()
            .addTo(completedAt == 0 ? fields : fields.without(TaggedFields.Field.PAUSE))
            .with(TaggedFields.Field.MESSAGE, messageForRetry(header, status))
            .with(TaggedFields.Field.PAST_ATTEMPTS, PastAttempt.toText(state.attempts.past()))
            .with(TaggedFields.Field.AWAITED_SIGNALS, AwaitedSignals.toText(lineage, withWaitIds))
            .with(
                TaggedFields.Field.WAITING_FOR,
                completedAt == 0 ? WaitingFor.instance(state) : WaitingFor.start(state)));
  }

  /** Returns the message of an instance that can only start again, unless it is the input. */
  private static @Nullable String messageForRetry(InstanceHeader header, Status status) {
    boolean startsAgain =
        header.nesting == null
            && (status == Status.COMPENSATED
                || status == Status.CANCELLED
                || (status == Status.COMPLETED && header.plan.has(EngineFeature.SAFE_PLANS)));
    return startsAgain && header.message != null && !Arrays.equals(header.message, header.input)
        ? new String(header.message, StandardCharsets.UTF_8)
        : null;
  }

  /** Returns the fields of an instance, with its parent. */
  private static TaggedFields fields(InstanceHeader header) {
    Nesting nesting = header.nesting;
    if (nesting == null) {
      return header.fieldsWithRetention();
    }
    boolean inLoop = header.plan.body != null;
    InstanceRecord.Parent parent =
        new InstanceRecord.Parent(
            inLoop ? nesting.workflow() : nesting.outer(), nesting.step(), inLoop);
    return header.fieldsWithRetention().with(TaggedFields.Field.PARENT, parent.toText());
  }

  /**
   * Lists the tasks. Steps that run only after a failure are listed when they have started.
   *
   * @param limits see {@link #of}
   */
  private static List<TaskRecord> tasks(InstanceState state, @Nullable LimitReasons limits) {
    List<TaskRecord> records = new ArrayList<>(state.tasks.size());
    for (PlanNode node : state.header.plan.nodes) {
      TaskState task = state.tasks.get(node.ordinal());
      if (isListed(state, node)) {
        String waitsFor = limits == null ? null : WaitingFor.of(state, node, limits);
        records.add(task(state, node, type(node), task == null ? TaskState.NEW : task, waitsFor));
      }
    }
    return records;
  }

  /** Returns the statuses of the listed tasks, see {@link #bit}. */
  public static int taskStatuses(InstanceState state) {
    int statuses = 0;
    for (PlanNode node : state.header.plan.nodes) {
      TaskState task = state.tasks.get(node.ordinal());
      if (isListed(state, node)) {
        statuses |= bit((task == null ? TaskState.NEW : task).stage().status);
      }
    }
    return statuses;
  }

  /** Returns the bit that stands for a status in a set of statuses. */
  @SuppressWarnings("EnumOrdinal") // the bits are not stored
  public static int bit(Status status) {
    return 1 << status.ordinal();
  }

  static boolean isListed(InstanceState state, PlanNode node) {
    TaskState task = state.tasks.get(node.ordinal());
    // If an operator has retried compensation, the steps in the stage RESET will run again.
    boolean mayRun =
        task != null
            && (task.stage() != TaskState.Stage.RESET || state.phase == Phase.COMPENSATION);
    return (mayRun || node.part() == PlanNode.Part.MAIN) && !type(node).isEmpty();
  }

  public static String type(PlanNode node) {
    return switch (node.work()) {
      case PlanNode.RunTask work -> work.type();
      case PlanNode.RunNested work -> work.word();
      case PlanNode.Wait _ -> "wait";
      case PlanNode.Fail _ -> "fail";
      case PlanNode.Finish _ -> "finish";
      case PlanNode.Detach _ -> "detached";
      case PlanNode.Choose _ -> "";
    };
  }

  private static TaskRecord task(
      InstanceState state, PlanNode node, String type, TaskState task, @Nullable String waitsFor) {
    WorkerRef worker = task.worker();
    return new TaskRecord(
        state.header.taskId(node.ordinal()),
        node.id(),
        type,
        task.stage().status,
        worker == null ? null : worker.worker(),
        task.startedAt(),
        task.completedAt(),
        task.attempt(),
        task.result(),
        task.error(),
        task.stage() == TaskState.Stage.READY
            ? state.header.demand(node.ordinal(), task, true)
            : null,
        waitsFor);
  }
}
