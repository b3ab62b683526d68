package io.distric.workflow.state.codec;

import io.distric.api.Event;
import io.distric.codec.Repeated;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.command.OptionsCodec;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import org.jspecify.annotations.Nullable;

/**
 * Writes instances for an {@link InstanceReader}, in the form of one engine level. Records are
 * copied between the {@code InstanceStore} and the snapshot files of level 8 and above, so these
 * levels must have the same form.
 */
@SuppressWarnings("EnumOrdinal") // constants are only appended, because the format has ordinals
public final class InstanceWriter {

  /** Bits beside the stage of a task, which say that it has more values. They need level 9. */
  static final int WITH_LEASE = 0x40;

  static final int WITH_SCHEDULING = 0x80;

  /** Added to the phase of an instance if an {@link EffectRecord} ends it. */
  static final int RECORDED = 64;

  private final WireWriter block;

  // Each block contains equal values only once, see Repeated.
  private final Repeated<String> words = new Repeated<>();
  private final Repeated<WorkerRef> workers = new Repeated<>();
  private final Repeated<Options> options = new Repeated<>();
  private final Repeated<TaggedFields> fields = new Repeated<>();

  private final boolean hasFields;
  private final boolean hasNested;
  private final boolean hasRetries;

  public InstanceWriter(WireWriter block, int level) {
    this.block = block;
    this.hasFields = EngineFeature.TAGGED_FIELDS.isIn(level);
    this.hasNested = EngineFeature.ALL_STEPS.isIn(level);
    this.hasRetries = EngineFeature.NESTED_RETRIES.isIn(level);
  }

  public void write(InstanceState state) {
    InstanceHeader header = state.header;
    block.uuid(header.id());
    block.varint(header.sequence);
    word(header.plan.workflow);
    block.varint(header.plan.version);
    block.text(header.messageId);
    word(header.ruleId);
    block.bytes(header.input);
    block.bytesOrNull(header.message);
    options.write(block, header.options.options(), OptionsCodec::write);
    block.textOrNull(header.idempotencyKey);
    block.signed(header.receivedAt);
    block.signed(header.createdAt);
    block.signed(header.deadline);
    if (hasFields) {
      fields.write(block, header.fields, TaggedFields::write);
    }
    if (hasNested) {
      NestedCodec.write(block, header.nesting);
    }
    if (hasRetries && header.nesting == null) {
      header.history.writeTo(block);
    }
    block.u8(state.phase.ordinal() + (state.effects == null ? 0 : RECORDED));
    block.flag(state.compensating);
    failure(state.error);
    block.signed(state.failedTask);
    block.varint(state.ended);
    block.varint(state.tasks.size());
    for (TaskState task : state.tasks) {
      writeTask(task);
    }
    if (hasNested) {
      NestedCodec.write(block, state.signals);
      NestedCodec.writeAttempts(block, state.attempts);
    }
    if (state.effects != null) {
      EffectCodec.write(block, state.effects, this::word, this::writeTask);
    }
  }

  private void writeTask(@Nullable TaskState task) {
    if (task == null) {
      block.u8(0);
      return;
    }
    WorkerRef worker = task.worker();
    long lease =
        worker != null && task.stage() == TaskState.Stage.RUNNING ? worker.leaseMillis() : 0;
    Scheduling scheduling = task.scheduling();
    block.u8(
        (task.stage().ordinal() + 1)
            | (lease == 0 ? 0 : WITH_LEASE)
            | (scheduling == null ? 0 : WITH_SCHEDULING));
    block.varint(task.attempt());
    block.varint(task.failures());
    block.varint(task.redeliveries());
    block.varint(task.order());
    block.varint(task.branch());
    block.signed(task.mark());
    workers.writeOrNull(
        block, worker == null ? null : worker.withLease(0), InstanceWriter::writeWorker);
    if (lease != 0) {
      block.varint(lease);
    }
    block.signed(task.startedAt());
    block.signed(task.completedAt());
    block.bytesOrNull(task.json());
    failure(task.error());
    if (hasNested) {
      NestedCodec.write(block, task.runs(), hasRetries ? this::writeTask : null);
    }
    if (scheduling != null) {
      SchedulingCodec.write(block, scheduling);
    }
  }

  private void failure(Event.@Nullable Failure failure) {
    FailureCodec.write(block, failure, this::word);
  }

  private void word(String text) {
    words.write(block, text, WireWriter::text);
  }

  private static void writeWorker(WireWriter out, WorkerRef worker) {
    out.text(worker.worker());
    out.text(worker.session());
  }

  /** Starts the tables of repeated values again, so that the next bytes can be read alone. */
  public void forgetRepeated() {
    words.truncate(0);
    workers.truncate(0);
    options.truncate(0);
    fields.truncate(0);
  }
}
