package io.distric.api;

import io.distric.api.Cursor.Position;
import io.distric.command.EngineFeature;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.IntSupplier;

/**
 * Writes the cursors that a cluster gives to clients, which are also the ids of its events. They
 * name the cluster, because a cluster that was restored from a backup has other events at the same
 * positions. Thread-safe.
 */
public final class ClusterCursors {

  private final long cluster;
  private final IntSupplier engineLevel;

  /**
   * Creates the cursors of a cluster.
   *
   * @param engineLevel returns the engine level of its data. Cursors do not name the cluster while
   *     a client can meet a coordinator that would refuse them
   */
  public ClusterCursors(String clusterId, IntSupplier engineLevel) {
    UUID hash = UUID.nameUUIDFromBytes(clusterId.getBytes(StandardCharsets.UTF_8));
    // Never 0, because this half has the version of the UUID.
    this.cluster = hash.getMostSignificantBits();
    this.engineLevel = engineLevel;
  }

  /** Returns the text of a cursor for several partitions. */
  public String text(List<Position> positions) {
    boolean named = EngineFeature.CLUSTER_IN_CURSORS.isIn(engineLevel.getAsInt());
    return new Cursor(named ? cluster : 0, positions).text();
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
