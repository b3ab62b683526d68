package io.distric.workflow.state;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import java.io.IOException;
import java.io.InputStream;

/** Reads the blocks of a snapshot that {@link SnapshotWriter} has written, and their elements. */
public final class SnapshotReader {

  private static final int BLOCK_BYTES_MAX = 1 << 30;

  /** The current block. */
  WireReader block = new WireReader(new byte[0]);

  private final InputStream in;
  private final int levelMax;
  private final InstanceReader.Origins origins;
  private int level = EngineFeature.LEVEL_MIN;
  private InstanceReader instances = new InstanceReader(block, level);

  SnapshotReader(InputStream in, int levelMax, InstanceReader.Origins origins) {
    this.in = in;
    this.levelMax = levelMax;
    this.origins = origins;
  }

  /** Reads the engine level, which determines the format of the instances in further blocks. */
  int level() {
    level = block.varintIn(EngineFeature.LEVEL_MIN, Integer.MAX_VALUE);
    if (level > levelMax) {
      throw new DamagedBytesException(UnknownLevelException.message(level, levelMax));
    }
    return level;
  }

  /** Reads an element that {@link SnapshotWriter#record} has written. */
  byte[] record() throws IOException {
    return next().bytes();
  }

  /** Reads one of the elements that {@link SnapshotWriter#instances} has written. */
  InstanceState instance() throws IOException {
    next();
    return instances.read(origins);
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
    instances = new InstanceReader(block, level);
    return block;
  }
}
