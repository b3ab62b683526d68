package io.distric.workflow;

import io.distric.api.Event;
import io.distric.codec.Repeated;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.command.OptionsCodec;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes one snapshot. It consists of blocks, each with its length. The first block contains
 * numbers and limits. The next ones contain workflow definitions, then instances in the order of
 * creation, then the dedup window. The ready queue and the timers are computed from the instances.
 *
 * <p>From engine level 4 on, instances have {@link TaggedFields}, and after the dedup window follow
 * any number of {@link SnapshotSection}s and a zero. From level 5 on, instances also have the data
 * of {@link NestedCodec}, and from level 6 on their {@link KeyHistory} and {@link StoppedRuns}.
 */
@SuppressWarnings("EnumOrdinal") // constants are only appended, because the format has ordinals
final class SnapshotWriter {

  /** The first bytes of a snapshot: "DistriC" and a zero. */
  static final long MAGIC = 0x4469_7374_7269_4300L;

  /**
   * The same for all engine levels, so that a release that does not support the level of a snapshot
   * can read the level, and name it in its error message.
   */
  static final int FORMAT = 1;

  private static final int BLOCK_BYTES = 1 << 16;

  private final OutputStream out;
  private final WireWriter block = new WireWriter(BLOCK_BYTES * 2);

  // Each block contains equal values only once, see Repeated.
  private final Repeated<String> words = new Repeated<>();
  private final Repeated<WorkerRef> workers = new Repeated<>();
  private final Repeated<Options> options = new Repeated<>();
  private final Repeated<TaggedFields> fields = new Repeated<>();
  private boolean hasFields;
  private boolean hasNested;
  private boolean hasRetries;

  SnapshotWriter(OutputStream out) {
    this.out = out;
  }

  void write(StateView view) throws IOException {
    hasFields = EngineFeature.TAGGED_FIELDS.isIn(view.gauges.level());
    hasNested = EngineFeature.ALL_STEPS.isIn(view.gauges.level());
    hasRetries = EngineFeature.NESTED_RETRIES.isIn(view.gauges.level());
    writeHeader(view);
    flush();
    for (DefinitionTable.Kept kept : view.definitions) {
      block.text(kept.definition().workflow());
      block.varint(kept.definition().version());
      block.bytes(kept.definition().source());
      block.varint(kept.lastUsed());
      flushIfFull();
    }
    flush();
    for (InstanceState state : view.inOrder()) {
      writeInstance(state);
      flushIfFull();
    }
    flush();
    view.dedup.forEach(
        record -> {
          block.bytes(record);
          flushIfFull();
        });
    flush();
    if (hasFields) {
      writeRecords(SnapshotSection.CLIENTS, view.clients);
      writeRecords(SnapshotSection.SCHEDULES, PlannedTimes.records(view.planned));
      writeRecords(SnapshotSection.TASK_LIMITS, view.taskLimits);
      writeRecords(SnapshotSection.VALUES, ClusterValues.records(view.values));
      writeRecords(SnapshotSection.SOURCES, view.sources);
      writeRecords(SnapshotSection.REFUSED_RECORDS, SourcePositions.records(view.refusedRecords));
      List<InstanceState> failed = view.deadLetters();
      if (!failed.isEmpty()) {
        block.varint(SnapshotSection.DEAD_LETTERS);
        block.varint(failed.size());
        for (InstanceState state : failed) {
          writeInstance(state);
          flushIfFull();
        }
        flush();
      }
      for (SnapshotSection section : view.unknownSections) {
        writeSection(section);
      }
      block.varint(0);
      flush();
    }
  }

  /** Writes a section with a block of its own, unless it would be empty. */
  private void writeRecords(long key, List<byte[]> records) throws IOException {
    if (!records.isEmpty()) {
      writeSection(new SnapshotSection(key, records));
      flush();
    }
  }

  private void writeSection(SnapshotSection section) throws IOException {
    block.varint(section.key());
    block.varint(section.records().size());
    for (byte[] record : section.records()) {
      block.bytes(record);
      flushIfFull();
    }
  }

  private void writeHeader(StateView view) {
    EngineGauges gauges = view.gauges;
    block.i64(MAGIC);
    block.u8(FORMAT);
    block.varint(gauges.level());
    block.raw(view.slots, 0, EngineState.SLOTS);
    gauges.limits().writeTo(block);
    block.varint(gauges.index());
    block.signed(gauges.now());
    block.varint(view.nextSequence);
    block.varint(view.nextPosition);
    block.varint(gauges.entries());
    block.i64(gauges.hash());
    block.flag(view.salted);
    block.i64(view.salt);
    block.varint(gauges.definitions());
    block.varint(gauges.openInstances());
    block.varint(gauges.dedupKeys());
  }

  private void writeInstance(InstanceState state) {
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
    block.u8(state.phase.ordinal());
    block.flag(state.compensating);
    failure(state.error);
    block.signed(state.failedTask);
    block.varint(state.ended);
    block.varint(state.tasks.length);
    for (TaskState task : state.tasks) {
      writeTask(task);
    }
    if (hasNested) {
      NestedCodec.write(block, state.signals);
      NestedCodec.writeAttempts(block, state.pastAttempts);
    }
  }

  private void writeTask(@Nullable TaskState task) {
    if (task == null) {
      block.u8(0);
      return;
    }
    block.u8(task.stage().ordinal() + 1);
    block.varint(task.attempt());
    block.varint(task.failures());
    block.varint(task.redeliveries());
    block.varint(task.order());
    block.varint(task.branch());
    block.signed(task.mark());
    workers.writeOrNull(block, task.worker(), SnapshotWriter::writeWorker);
    block.signed(task.startedAt());
    block.signed(task.completedAt());
    block.bytesOrNull(task.result());
    failure(task.error());
    if (hasNested) {
      NestedCodec.write(block, task.runs(), hasRetries ? this::writeTask : null);
    }
  }

  private void failure(Event.@Nullable Failure failure) {
    block.flag(failure != null);
    if (failure != null) {
      word(failure.code());
      block.text(failure.message());
    }
  }

  private void word(String text) {
    words.write(block, text, WireWriter::text);
  }

  private static void writeWorker(WireWriter out, WorkerRef worker) {
    out.text(worker.worker());
    out.text(worker.session());
  }

  private void flushIfFull() throws IOException {
    if (block.size() >= BLOCK_BYTES) {
      flush();
    }
  }

  /**
   * Ends the block. Tables of repeated values start again, so that each block can be read alone.
   */
  private void flush() throws IOException {
    int size = block.size();
    if (size == 0) {
      return;
    }
    WireWriter length = new WireWriter(4);
    length.i32(size);
    out.write(length.buffer(), 0, length.size());
    out.write(block.buffer(), 0, size);
    block.clear();
    words.truncate(0);
    workers.truncate(0);
    options.truncate(0);
    fields.truncate(0);
  }
}
