package io.distric.workflow.state.snapshot;

import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a list that {@link ListWriter} has written to each file of a snapshot. For each key, the
 * entry in the newest file counts.
 */
public final class MergedList {

  /** The files with further entries, the newest first. */
  private final List<Cursor> cursors = new ArrayList<>();

  private long numberMin;

  /** The cursor at the entry that was read last, or null. */
  private @Nullable Cursor current;

  /** Goes to the next list of each file. The newest file comes first. */
  public MergedList(List<SnapshotReader> files) throws IOException {
    for (SnapshotReader file : files) {
      numberMin = Math.max(numberMin, file.afterDivider().varint());
      Cursor cursor = new Cursor(file);
      if (cursor.advance()) {
        cursors.add(cursor);
      }
    }
  }

  /** Returns the next element, or null at the end. The next call overwrites its bytes. */
  public @Nullable Slice next() throws IOException {
    while (true) {
      if (current != null) {
        pass(current.number, current.tag);
      }
      current = cursors.isEmpty() ? null : first();
      if (current == null) {
        return null;
      }
      if (current.element != null && current.number >= numberMin) {
        return current.element;
      }
    }
  }

  private Cursor first() {
    Cursor first = cursors.getFirst();
    for (int i = 1; i < cursors.size(); i++) {
      Cursor next = cursors.get(i);
      if (ListWriter.compare(next.number, next.tag, first.number, first.tag) < 0) {
        first = next;
      }
    }
    return first;
  }

  private void pass(long number, long tag) throws IOException {
    for (int i = cursors.size() - 1; i >= 0; i--) {
      Cursor cursor = cursors.get(i);
      if (cursor.number == number && cursor.tag == tag && !cursor.advance()) {
        cursors.remove(i);
      }
    }
  }

  private static final class Cursor {
    private final SnapshotReader file;
    long number = -1;
    long tag;

    /** Null for a removal. */
    @Nullable Slice element;

    Cursor(SnapshotReader file) {
      this.file = file;
    }

    /** Reads the next entry, and returns whether there is one. */
    boolean advance() throws IOException {
      WireReader in = file.next();
      int kind = in.varintIn(ListWriter.END, ListWriter.REMOVAL);
      if (kind == ListWriter.END) {
        in.expectEnd();
        return false;
      }
      number += in.varint();
      tag = in.varint();
      element = kind == ListWriter.ELEMENT ? in.slice() : null;
      return true;
    }
  }
}
