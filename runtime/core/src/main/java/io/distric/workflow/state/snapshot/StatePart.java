package io.distric.workflow.state.snapshot;

import io.distric.codec.WireWriter;
import io.distric.workflow.state.tables.InstanceTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A part of the replicated state of a partition, with everything that a replica must be able to do
 * with it. Called on the apply thread.
 *
 * <p>A part must name its {@link SnapshotSection}, and {@code EngineState.part} must have a case
 * for each section. Snapshots are written and read section by section, so they contain every part.
 *
 * @param <C> a change of this part, see {@code Decision.change}
 */
public interface StatePart<C> {

  /** Returns the section of a snapshot that belongs to this part alone. */
  SnapshotSection section();

  /**
   * Applies a change. Must not throw an exception: checks and computations that can fail belong in
   * the code that decides on the change.
   */
  void apply(C change);

  /** Returns the current content. Must be fast, because the next log entry waits for it. */
  Copy copy();

  /** Reads and adds one of the elements that a copy has written. */
  void restore(SnapshotReader snapshot) throws IOException;

  /** Writes the elements of a copy. */
  interface Content {
    void write(SnapshotWriter snapshot) throws IOException;
  }

  /**
   * The content of a part after one log entry. Later changes do not affect it, and any thread can
   * write it.
   *
   * @param size number of elements that {@code content} writes
   * @param list the same elements, if the section is one of {@link SnapshotSection#LISTS}
   */
  record Copy(int size, Content content, @Nullable ListCopy list) {

    public Copy(int size, Content content) {
      this(size, content, null);
    }

    public static Copy of(List<byte[]> records) {
      return new Copy(records.size(), snapshot -> snapshot.records(records));
    }

    /** Returns a copy of a map whose values can change. Encodes them at once. */
    public static <V> Copy encoded(Map<String, V> elements, BiConsumer<WireWriter, V> writer) {
      return of(records(elements, writer));
    }

    /** Returns a copy of a map that does not change. The thread that writes it encodes it. */
    public static <V> Copy sharing(Map<String, V> elements, BiConsumer<WireWriter, V> writer) {
      return new Copy(elements.size(), snapshot -> snapshot.records(records(elements, writer)));
    }

    /** Returns a copy of a table. The instances are written in the order of their creation. */
    public static Copy of(InstanceTable instances) {
      InstanceTable.Copy copy = instances.copy();
      return new Copy(
          instances.size(),
          snapshot -> snapshot.instances(copy.inOrder().iterator()),
          new InstanceList(copy));
    }

    /** Returns a record for each element of a map: its key, and then its value. */
    private static <V> List<byte[]> records(
        Map<String, V> elements, BiConsumer<WireWriter, V> writer) {
      List<byte[]> records = new ArrayList<>(elements.size());
      elements.forEach(
          (key, value) -> {
            WireWriter out = new WireWriter(64);
            out.text(key);
            writer.accept(out, value);
            records.add(out.toByteArray());
          });
      return records;
    }
  }
}
