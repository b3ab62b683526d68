package io.distric.workflow.state;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates a state from one snapshot. {@link SnapshotWriter} defines the format. */
public final class SnapshotReader {

  private static final int BLOCK_BYTES_MAX = 1 << 30;

  /** The highest supported engine level. */
  final int levelMax;

  private final InputStream in;
  private final EngineState state;
  private WireReader block = new WireReader(new byte[0]);
  private InstanceReader instances = new InstanceReader(block, EngineFeature.LEVEL_MIN);

  /** Creates a reader that fills an empty state. */
  public SnapshotReader(InputStream in, EngineState empty, int levelMax) {
    this.in = in;
    this.levelMax = levelMax;
    this.state = empty;
  }

  public void read() throws IOException {
    try {
      readState();
    } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DamagedBytesException(
          "the snapshot is damaged, because its parts contradict each other: " + e);
    }
  }

  private void readState() throws IOException {
    WireReader header = next();
    requireKnownFormat(header);
    state.part(SnapshotSection.HEADER).restore(this);
    int[] counts = new int[SnapshotSection.COUNTED.size()];
    for (int i = 0; i < counts.length; i++) {
      counts[i] = header.varintIn(0, Integer.MAX_VALUE);
    }
    header.expectEnd();
    for (int i = 0; i < counts.length; i++) {
      restore(SnapshotSection.COUNTED.get(i), counts[i]);
    }
    if (state.has(EngineFeature.TAGGED_FIELDS)) {
      readKeyedSections();
    }
    block.expectEnd();
  }

  private static void requireKnownFormat(WireReader header) {
    if (header.i64() != SnapshotWriter.MAGIC) {
      throw header.damaged("the first bytes are not those of a snapshot");
    }
    int format = header.u8();
    if (format != SnapshotWriter.FORMAT) {
      throw header.unknown("snapshot format " + format);
    }
  }

  private void restore(SnapshotSection section, int count) throws IOException {
    StatePart<?> part = state.part(section);
    for (int i = 0; i < count; i++) {
      part.restore(this);
    }
  }

  private void readKeyedSections() throws IOException {
    List<SnapshotSection.Unknown> unknown = new ArrayList<>();
    for (long key = next().varint(); key != 0; key = next().varint()) {
      Optional<SnapshotSection> known = withKey(key);
      if (known.isPresent()) {
        restore(known.get(), block.varintIn(0, Integer.MAX_VALUE));
      } else {
        unknown.add(readUnknown(key));
      }
    }
    state.unknownSections = List.copyOf(unknown);
  }

  private static Optional<SnapshotSection> withKey(long key) {
    return SnapshotSection.KEYED.stream().filter(section -> section.key == key).findFirst();
  }

  private SnapshotSection.Unknown readUnknown(long key) throws IOException {
    // Only sections with an even key are optional.
    if ((key & 1) == 1) {
      throw block.unknown("section " + (key >>> 1));
    }
    int count = block.varintIn(0, Integer.MAX_VALUE);
    List<byte[]> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      records.add(record());
    }
    return new SnapshotSection.Unknown(key, records);
  }

  /** Reads an element that {@link SnapshotWriter#record} has written. */
  byte[] record() throws IOException {
    return next().bytes();
  }

  /** Reads one of the elements that {@link SnapshotWriter#instances} has written. */
  InstanceState instance() throws IOException {
    next();
    return instances.read(state);
  }

  /** Returns the current block, or reads the next one if the current block has ended. */
  WireReader next() throws IOException {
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
