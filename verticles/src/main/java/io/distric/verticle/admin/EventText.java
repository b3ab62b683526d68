package io.distric.verticle.admin;

import io.distric.protocol.CloudEventJson;
import io.distric.protocol.ClusterCursors;
import io.distric.protocol.Event;
import org.jspecify.annotations.Nullable;

/**
 * The JSON text of an event, created when the first subscription needs it and shared by all.
 * Confined to one event loop.
 */
final class EventText {

  private final int partition;
  private @Nullable String tail;
  private @Nullable String cursor;

  EventText(int partition) {
    this.partition = partition;
  }

  /** Returns the JSON text after the cursor, which is different for each subscription. */
  String tail(Event event) {
    if (tail == null) {
      tail = CloudEventJson.tail(event);
    }
    return tail;
  }

  /** The cursor after the event, if there is only one partition. */
  String cursor(ClusterCursors cursors, long index, int ordinal) {
    if (cursor == null) {
      cursor = cursors.after(partition, index, ordinal);
    }
    return cursor;
  }
}
