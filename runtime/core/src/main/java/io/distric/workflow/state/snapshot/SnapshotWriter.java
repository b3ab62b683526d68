package io.distric.workflow.state.snapshot;

import io.distric.codec.WireWriter;
import io.distric.workflow.state.codec.InstanceWriter;
import io.distric.workflow.state.instance.InstanceState;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;

/** Writes the elements of a snapshot in blocks, each with its length. */
public final class SnapshotWriter {

  private static final int BLOCK_BYTES = 1 << 16;

  /** The current block. Call {@link #flushIfFull} after each element that is written to it. */
  public final WireWriter block = new WireWriter(BLOCK_BYTES * 2);

  /** The engine level of the state. */
  public final int level;

  private final OutputStream out;
  private final InstanceWriter instanceWriter;

  public SnapshotWriter(OutputStream out, int level) {
    this.out = out;
    this.level = level;
    this.instanceWriter = new InstanceWriter(block, level);
  }

  /** Writes an element for {@link SnapshotReader#record}. */
  public void record(byte[] record) throws IOException {
    block.bytes(record);
    flushIfFull();
  }

  public void records(List<byte[]> records) throws IOException {
    for (byte[] record : records) {
      record(record);
    }
  }

  /** Writes elements for {@link SnapshotReader#instance}. */
  void instances(Iterator<InstanceState> instances) throws IOException {
    while (instances.hasNext()) {
      instanceWriter.write(instances.next());
      flushIfFull();
    }
  }

  /** Ends the block, and adds an empty one, to which a reader can skip. */
  public void divide() throws IOException {
    flush();
    out.write(new byte[Integer.BYTES]);
  }

  public void flushIfFull() throws IOException {
    if (block.size() >= BLOCK_BYTES) {
      flush();
    }
  }

  /**
   * Ends the block. Tables of repeated values start again, so that each block can be read alone.
   */
  public void flush() throws IOException {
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
