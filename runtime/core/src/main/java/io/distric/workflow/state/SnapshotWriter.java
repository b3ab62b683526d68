package io.distric.workflow.state;

import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;

/**
 * Writes one snapshot. It consists of blocks, each with its length, which contain the {@link
 * SnapshotSection}s in their order. The ready queue and the timers are computed from the instances.
 *
 * <p>From engine level 4 on, instances have {@link TaggedFields}, and after the dedup window follow
 * the sections that have a key, and a zero. From level 5 on, instances also have the data of {@link
 * NestedCodec}, and from level 6 on their {@link KeyHistory} and {@link StoppedRuns}.
 */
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
  private InstanceWriter instanceWriter = new InstanceWriter(block, EngineFeature.LEVEL_MIN);

  SnapshotWriter(OutputStream out) {
    this.out = out;
  }

  void write(StateView view) throws IOException {
    instanceWriter = new InstanceWriter(block, view.gauges.level());
    block.i64(MAGIC);
    block.u8(FORMAT);
    view.part(SnapshotSection.HEADER).content().write(this);
    SnapshotSection.COUNTED.forEach(section -> block.varint(view.part(section).size()));
    flush();
    for (SnapshotSection section : SnapshotSection.COUNTED) {
      view.part(section).content().write(this);
      flush();
    }
    if (EngineFeature.TAGGED_FIELDS.isIn(view.gauges.level())) {
      writeKeyedSections(view);
    }
  }

  private void writeKeyedSections(StateView view) throws IOException {
    for (SnapshotSection section : SnapshotSection.KEYED) {
      StatePart.Copy part = view.part(section);
      if (part.size() > 0) {
        writeSection(section.key, part);
        flush();
      }
    }
    for (SnapshotSection.Unknown section : view.unknownSections) {
      writeSection(section.key(), StatePart.Copy.of(section.records()));
    }
    block.varint(0);
    flush();
  }

  private void writeSection(long key, StatePart.Copy part) throws IOException {
    block.varint(key);
    block.varint(part.size());
    part.content().write(this);
  }

  /** Writes bytes without their length. */
  void raw(byte[] bytes) {
    block.raw(bytes, 0, bytes.length);
  }

  /** Writes an element for {@link SnapshotReader#record}. */
  void record(byte[] record) throws IOException {
    block.bytes(record);
    flushIfFull();
  }

  void records(List<byte[]> records) throws IOException {
    for (byte[] record : records) {
      record(record);
    }
  }

  void definitions(List<DefinitionTable.Kept> definitions) throws IOException {
    for (DefinitionTable.Kept kept : definitions) {
      block.text(kept.definition().workflow());
      block.varint(kept.definition().version());
      block.bytes(kept.definition().source());
      block.varint(kept.lastUsed());
      flushIfFull();
    }
  }

  /** Writes elements for {@link SnapshotReader#instance}. */
  void instances(Iterator<InstanceState> instances) throws IOException {
    while (instances.hasNext()) {
      instanceWriter.write(instances.next());
      flushIfFull();
    }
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
    instanceWriter.forgetRepeated();
  }
}
