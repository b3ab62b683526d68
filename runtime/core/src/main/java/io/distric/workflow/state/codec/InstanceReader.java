package io.distric.workflow.state.codec;

import io.distric.api.Event;
import io.distric.codec.Repeated;
import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import io.distric.command.OptionsCodec;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskStates;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the instances in one block of a snapshot, or in one record of an {@code InstanceStore}. */
public final class InstanceReader {

  private static final TaskState.Stage[] STAGES = TaskState.Stage.values();
  private static final Phase[] PHASES = Phase.values();

  private final WireReader in;

  // The values that the block has contained so far, see Repeated.
  private final List<String> words = new ArrayList<>();
  private final List<WorkerRef> workers = new ArrayList<>();
  private final List<Options> options = new ArrayList<>();
  private final List<TaggedFields> fields = new ArrayList<>();

  private final boolean hasFields;
  private final boolean hasNested;
  private final boolean hasRetries;

  /** The parts of an instance that its bytes only refer to. */
  public record Origin(WorkflowPlan plan, StoredInstance.@Nullable Nested nested) {}

  /** Finds the origin of an instance: in the state that a snapshot fills, or in its slot. */
  public interface Origins {
    Origin find(
        UUID id,
        String workflow,
        long version,
        TaggedFields fields,
        NestedCodec.@Nullable Place place);
  }

  /**
   * Creates a reader for one block.
   *
   * @param level engine level of the snapshot
   */
  public InstanceReader(WireReader in, int level) {
    this.in = in;
    this.hasFields = EngineFeature.TAGGED_FIELDS.isIn(level);
    this.hasNested = EngineFeature.ALL_STEPS.isIn(level);
    this.hasRetries = EngineFeature.NESTED_RETRIES.isIn(level);
  }

  /** Reads an instance of a snapshot. */
  public InstanceState read(Origins origins) {
    return read(header(origins));
  }

  /** Reads the record of an instance on disk. Any thread. */
  public InstanceState read(StoredInstance stored) {
    InstanceState instance = read((_, _, _, _, _) -> new Origin(stored.plan, stored.nested));
    if (instance.high != stored.high || instance.low != stored.low) {
      throw in.damaged("the record belongs to the instance " + instance.header.id());
    }
    return instance;
  }

  private InstanceState read(InstanceHeader header) {
    int form = in.u8();
    int phase = form & ~InstanceWriter.RECORDED;
    if (phase >= PHASES.length) {
      throw in.unknown("phase " + phase + " of a workflow instance");
    }
    boolean compensating = in.flag();
    Event.Failure error = failure();
    int count = header.plan.nodes.length;
    int failedTask = (int) in.signed();
    int ended = in.varintIn(0, count);
    in.varintIn(count, count); // the number of tasks
    if (failedTask < -1 || failedTask >= count) {
      throw in.damaged(
          "task "
              + failedTask
              + " does not exist, because the workflow has only "
              + count
              + " tasks");
    }
    @Nullable TaskState[] tasks = new TaskState[count];
    for (int i = 0; i < count; i++) {
      tasks[i] = task();
    }
    return new InstanceState(
        header,
        PHASES[phase],
        compensating,
        error,
        failedTask,
        ended,
        TaskStates.of(tasks),
        hasNested ? NestedCodec.readSignals(in) : List.of(),
        hasNested ? NestedCodec.readAttempts(in) : AttemptHistory.NONE,
        form == phase ? null : EffectCodec.read(in, this::word, this::task));
  }

  private InstanceHeader header(Origins origins) {
    UUID id = in.uuid();
    long sequence = in.varint();
    String workflow = word();
    long version = in.varint();
    String messageId = in.text();
    String ruleId = word();
    byte[] input = in.bytes();
    byte[] message = in.bytesOrNull();
    Options runOptions = Repeated.read(in, options, OptionsCodec::read);
    String idempotencyKey = in.textOrNull();
    long receivedAt = in.signed();
    long createdAt = in.signed();
    long deadline = in.signed();
    TaggedFields more =
        hasFields ? Repeated.read(in, fields, TaggedFields::read) : TaggedFields.NONE;
    Origin origin =
        origins.find(id, workflow, version, more, hasNested ? NestedCodec.readPlace(in) : null);
    StoredInstance.Nested nested = origin.nested;
    return new InstanceHeader(
        id,
        sequence,
        origin.plan,
        messageId,
        ruleId,
        input,
        message,
        runOptions,
        idempotencyKey,
        receivedAt,
        createdAt,
        deadline,
        more,
        nested == null ? null : nested.nesting(),
        nested == null ? history() : nested.history());
  }

  private KeyHistory history() {
    return hasRetries ? KeyHistory.readFrom(in) : KeyHistory.NONE;
  }

  private @Nullable TaskState task() {
    int first = in.u8();
    if (first == 0) {
      return null;
    }
    int stage = first & ~(InstanceWriter.WITH_LEASE | InstanceWriter.WITH_SCHEDULING);
    if (stage == 0 || stage > STAGES.length) {
      throw in.unknown("stage " + stage + " of a task");
    }
    return new TaskState(
        STAGES[stage - 1],
        count(),
        count(),
        count(),
        count(),
        count(),
        in.signed(),
        worker((first & InstanceWriter.WITH_LEASE) != 0),
        in.signed(),
        in.signed(),
        in.bytesOrNull(),
        failure(),
        hasNested ? NestedCodec.readRuns(in, hasRetries ? this::task : null) : null,
        (first & InstanceWriter.WITH_SCHEDULING) == 0 ? null : SchedulingCodec.read(in));
  }

  private @Nullable WorkerRef worker(boolean withLease) {
    WorkerRef worker = Repeated.readOrNull(in, workers, it -> new WorkerRef(it.text(), it.text()));
    long lease = withLease ? in.varint() : 0;
    return worker == null ? null : worker.withLease(lease);
  }

  private Event.@Nullable Failure failure() {
    return FailureCodec.read(in, this::word);
  }

  private int count() {
    return in.varintIn(0, Integer.MAX_VALUE);
  }

  private String word() {
    return Repeated.read(in, words, WireReader::text);
  }
}
