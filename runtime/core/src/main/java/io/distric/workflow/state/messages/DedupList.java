package io.distric.workflow.state.messages;

import io.distric.message.DedupLog;
import io.distric.workflow.state.snapshot.ListCopy;
import io.distric.workflow.state.snapshot.ListWriter;
import io.distric.workflow.state.snapshot.SnapshotWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of a {@link DedupQueue} to a snapshot file, numbered in the order of their
 * arrival. After an erasure, which changes records in their places, it needs a complete file.
 *
 * @param size number of the records
 * @param added number of all records that the queue has had
 * @param erased number of the records that were erased
 */
record DedupList(DedupLog.Records records, int size, long added, long erased) implements ListCopy {

  @Override
  public Version version() {
    return new Version(added, erased);
  }

  @Override
  public boolean knowsChangesSince(Version earlier) {
    return earlier.changes() <= added && earlier.removals() == erased;
  }

  @Override
  public void write(SnapshotWriter out, @Nullable Version since) throws IOException {
    long oldest = added - size;
    long[] next = {since == null ? oldest : Math.max(oldest, since.changes())};
    ListWriter list = new ListWriter(out, oldest);
    records.forEach(next[0] - oldest, it -> list.element(next[0]++, 0, it, 0, it.length));
    list.end();
  }
}
