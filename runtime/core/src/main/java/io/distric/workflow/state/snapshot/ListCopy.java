package io.distric.workflow.state.snapshot;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a part that can have millions of elements. It knows which of them have changed since an
 * earlier copy, so that a snapshot file needs only these. Immutable.
 */
public interface ListCopy {

  /** Two counters that tell the copies of one part apart. Only the part knows what they count. */
  record Version(long changes, long removals) {}

  Version version();

  boolean knowsChangesSince(Version earlier);

  /**
   * Writes the changes.
   *
   * @param since null: writes all elements
   */
  void write(SnapshotWriter out, @Nullable Version since) throws IOException;
}
