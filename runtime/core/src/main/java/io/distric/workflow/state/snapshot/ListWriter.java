package io.distric.workflow.state.snapshot;

import java.io.IOException;

/**
 * Writes a list of a snapshot file for {@link MergedList}. Its entries are sorted by their keys: a
 * number, and a tag that separates equal numbers. An entry replaces or removes the element that has
 * the same key in earlier files.
 */
public final class ListWriter {

  static final int END = 0;
  static final int ELEMENT = 1;
  static final int REMOVAL = 2;

  private final SnapshotWriter out;
  private long lastNumber = -1;
  private long lastTag;

  /**
   * Begins a list.
   *
   * @param numberMin removes all elements with lower numbers
   */
  public ListWriter(SnapshotWriter out, long numberMin) throws IOException {
    this.out = out;
    out.divide();
    out.block.varint(numberMin);
  }

  static int compare(long number, long tag, long otherNumber, long otherTag) {
    return number == otherNumber ? Long.compare(tag, otherTag) : Long.compare(number, otherNumber);
  }

  public void element(long number, long tag, byte[] bytes, int offset, int length)
      throws IOException {
    key(ELEMENT, number, tag);
    out.block.varint(length);
    out.block.raw(bytes, offset, length);
    out.flushIfFull();
  }

  /** Does nothing if the last entry has the same key: the element was added again. */
  void removal(long number, long tag) throws IOException {
    if (number != lastNumber || tag != lastTag) {
      key(REMOVAL, number, tag);
      out.flushIfFull();
    }
  }

  private void key(int kind, long number, long tag) {
    if (compare(number, tag, lastNumber, lastTag) <= 0) {
      throw new IllegalStateException(
          "internal error: element " + number + " of a snapshot follows element " + lastNumber);
    }
    out.block.u8(kind);
    out.block.varint(number - lastNumber);
    out.block.varint(tag);
    lastNumber = number;
    lastTag = tag;
  }

  public void end() throws IOException {
    out.block.u8(END);
    out.flush();
  }
}
