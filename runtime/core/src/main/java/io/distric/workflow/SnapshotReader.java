package io.distric.workflow;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;
import io.distric.command.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Creates a state from one snapshot. {@link SnapshotWriter} defines the format. */
final class SnapshotReader {

  private static final int BLOCK_BYTES_MAX = 1 << 30;

  private final InputStream in;
  private final int levelMax;
  private final EngineState state;
  private WireReader block = new WireReader(new byte[0]);
  private InstanceReader instances = new InstanceReader(block, EngineFeature.LEVEL_MIN);

  SnapshotReader(InputStream in, WorkflowLanguage language, int levelMax) {
    this.in = in;
    this.levelMax = levelMax;
    this.state = new EngineState(language);
  }

  EngineState read() throws IOException {
    try {
      return readState();
    } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DamagedBytesException(
          "the snapshot is damaged, because its parts contradict each other: " + e);
    }
  }

  private EngineState readState() throws IOException {
    WireReader header = next();
    readScalars(header);
    int definitions = header.varintIn(0, Integer.MAX_VALUE);
    int open = header.varintIn(0, Integer.MAX_VALUE);
    int keys = header.varintIn(0, DedupWindow.KEYS_MAX);
    header.expectEnd();
    readDefinitions(definitions);
    for (int i = 0; i < open; i++) {
      next();
      add(instances.read(state));
    }
    for (int i = 0; i < keys; i++) {
      state.dedup.restore(next().bytes());
    }
    if (state.has(EngineFeature.TAGGED_FIELDS)) {
      readSections();
    }
    block.expectEnd();
    return state;
  }

  private void readSections() throws IOException {
    List<SnapshotSection> sections = new ArrayList<>();
    for (long key = next().varint(); key != 0; key = next().varint()) {
      if (key == SnapshotSection.DEAD_LETTERS) {
        readDeadLetters(block.varintIn(0, Integer.MAX_VALUE));
        continue;
      }
      // Only sections with an even key are optional.
      if ((key & 1) == 1 && !SnapshotSection.KNOWN.contains(key)) {
        throw block.unknown("section " + (key >>> 1));
      }
      int count = block.varintIn(0, Integer.MAX_VALUE);
      List<byte[]> records = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        records.add(next().bytes());
      }
      if (key == SnapshotSection.CLIENTS) {
        records.forEach(state.ready.clients::restore);
      } else if (key == SnapshotSection.SCHEDULES) {
        records.forEach(state.planned::restore);
      } else if (key == SnapshotSection.TASK_LIMITS) {
        records.forEach(state.taskLimits::restore);
      } else if (key == SnapshotSection.VALUES) {
        records.forEach(state.values::restore);
      } else if (key == SnapshotSection.SOURCES) {
        records.forEach(state.sources::restore);
      } else if (key == SnapshotSection.REFUSED_RECORDS) {
        state.sources.restoreRefused(records);
      } else {
        sections.add(new SnapshotSection(key, records));
      }
    }
    state.unknownSections = List.copyOf(sections);
  }

  private void readDeadLetters(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      next();
      state.keepFailed(instances.read(state));
    }
  }

  private void readScalars(WireReader header) {
    if (header.i64() != SnapshotWriter.MAGIC) {
      throw header.damaged("the first bytes are not those of a snapshot");
    }
    int format = header.u8();
    if (format != SnapshotWriter.FORMAT) {
      throw header.unknown("snapshot format " + format);
    }
    state.level = header.varintIn(EngineFeature.LEVEL_MIN, Integer.MAX_VALUE);
    if (state.level > levelMax) {
      throw new DamagedBytesException(UnknownLevelException.message(state.level, levelMax));
    }
    state.slots = header.take(EngineState.SLOTS);
    state.limits = EngineLimits.readFrom(header);
    state.index = header.varint();
    state.now = header.signed();
    state.nextSequence = header.varint();
    state.nextPosition = header.varint();
    state.entries = header.varint();
    state.hash = header.i64();
    boolean salted = header.flag();
    long salt = header.i64();
    if (salted) {
      state.dedup.salt(salt);
    }
  }

  private void readDefinitions(int count) throws IOException {
    state.definitions.level(state.level);
    for (int i = 0; i < count; i++) {
      WireReader reader = next();
      Entry.Definition definition =
          new Entry.Definition(reader.text(), reader.varint(), reader.bytes());
      state.definitions.add(definition, reader.varint());
    }
  }

  private void add(InstanceState instance) {
    // 0: the snapshot already contains the last use of each definition.
    state.definitions.opened(instance.header, 0);
    state.put(instance);
    state.addTasks(instance);
  }

  /** Returns the current block, or reads the next one if the current block has ended. */
  private WireReader next() throws IOException {
    if (block.remaining() > 0) {
      return block;
    }
    byte[] prefix = in.readNBytes(Integer.BYTES);
    int length = new WireReader(prefix).i32();
    if (length <= 0 || length > BLOCK_BYTES_MAX) {
      throw new DamagedBytesException(
          "the snapshot is damaged: a block has the invalid length " + length);
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new DamagedBytesException(
          "the snapshot is damaged: a block of "
              + length
              + " bytes ends after "
              + bytes.length
              + " bytes");
    }
    block = new WireReader(bytes);
    instances = new InstanceReader(block, state.level);
    return block;
  }
}
