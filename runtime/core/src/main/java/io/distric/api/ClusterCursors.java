package io.distric.api;

import io.distric.api.Cursor.Position;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * Writes the cursors that a cluster gives to clients, which are also the ids of its events. They
 * name the cluster, because a cluster that was restored from a backup has other events at the same
 * positions. Thread-safe.
 */
public final class ClusterCursors {

  private final long cluster;

  public ClusterCursors(String clusterId) {
    UUID hash = UUID.nameUUIDFromBytes(clusterId.getBytes(StandardCharsets.UTF_8));
    // Never 0, because this half has the version of the UUID.
    this.cluster = hash.getMostSignificantBits();
  }

  /** Returns the text of a cursor for several partitions. */
  public String text(List<Position> positions) {
    return new Cursor(cluster, positions).text();
  }

  /** Returns the text of the cursor that follows an event. It contains only its partition. */
  public String after(int partition, long index, int ordinal) {
    return text(Cursor.after(partition, index, ordinal).positions());
  }

  /**
   * Returns the text for clients of a cursor in the replicated state. Such cursors name no cluster,
   * because they are also valid in a restored copy of the state.
   */
  public String stored(String text) {
    return text(Cursor.parse(text).orElseThrow().positions());
  }

  /** Whether a cursor names another cluster. */
  public boolean isForeign(Cursor cursor) {
    return cursor.cluster() != 0 && cursor.cluster() != cluster;
  }
}
