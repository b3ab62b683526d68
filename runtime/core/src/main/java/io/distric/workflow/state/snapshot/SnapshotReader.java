package io.distric.workflow.state.snapshot;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import io.distric.workflow.state.codec.InstanceReader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.tables.InstanceSummary;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads the blocks of a snapshot that {@link SnapshotWriter} has written, and their elements. */
public final class SnapshotReader {

  private static final int BLOCK_BYTES_MAX = 1 << 30;

  /** The current block. */
  public WireReader block = new WireReader(new byte[0]);

  /** The element of a {@link MergedList} that the next call reads instead of the block, or null. */
  public @Nullable Slice element;

  /** Holds the current block, unless that is large. */
  private final byte[] buffer = new byte[96 << 10];

  private final InputStream in;
  private final int levelMax;
  private final InstanceReader.Origins origins;
  private int level = EngineFeature.LEVEL_MIN;
  private InstanceReader instances = new InstanceReader(block, level);

  public SnapshotReader(InputStream in, int levelMax, InstanceReader.Origins origins) {
    this.in = in;
    this.levelMax = levelMax;
    this.origins = origins;
  }

  /** Reads the engine level, which determines the format of the instances in further blocks. */
  public int level() {
    level = block.varintIn(EngineFeature.LEVEL_MIN, Integer.MAX_VALUE);
    if (level > levelMax) {
      throw new DamagedBytesException(UnknownLevelException.message(level, levelMax));
    }
    return level;
  }

  /** Reads an element that {@link SnapshotWriter#record} has written. */
  public byte[] record() throws IOException {
    return slice().toByteArray();
  }

  /** Does the same without a copy. Reading on overwrites the bytes. */
  public Slice slice() throws IOException {
    return element == null ? next().slice() : element;
  }

  /** Reads one of the elements that {@link SnapshotWriter#instances} has written. */
  public InstanceState instance() throws IOException {
    if (element == null) {
      next();
      return instances.read(origins);
    }
    return instance(element);
  }

  /** Decodes the record of an instance, see {@link InstanceList}. */
  public InstanceState instance(Slice record) {
    WireReader alone =
        new WireReader(record.array(), record.offset(), InstanceSummary.offset(record));
    InstanceState instance = new InstanceReader(alone, level).read(origins);
    alone.expectEnd();
    return instance;
  }

  /** Returns the block after the next one that {@link SnapshotWriter#divide} has written. */
  public WireReader afterDivider() throws IOException {
    for (int length = length(); length != 0; length = length()) {
      read(length);
    }
    return read(length());
  }

  /** Returns the current block, or reads the next one if the current block has ended. */
  public WireReader next() throws IOException {
    return block.remaining() > 0 ? block : read(length());
  }

  private int length() throws IOException {
    return new WireReader(in.readNBytes(Integer.BYTES)).i32();
  }

  private WireReader read(int length) throws IOException {
    if (length <= 0 || length > BLOCK_BYTES_MAX) {
      throw new DamagedBytesException(
          "the snapshot is damaged: a block has the invalid length " + length);
    }
    // A large array grows with the bytes that exist, because its length can be damaged.
    byte[] bytes = length > buffer.length ? in.readNBytes(length) : buffer;
    int read = length > buffer.length ? bytes.length : in.readNBytes(bytes, 0, length);
    if (read < length) {
      throw new DamagedBytesException(
          "the snapshot is damaged: a block of " + length + " bytes ends after " + read + " bytes");
    }
    block = new WireReader(bytes, 0, length);
    instances = new InstanceReader(block, level);
    return block;
  }
}
