package io.distric.verticle.stream;

import io.distric.api.CloudEventJson;
import io.distric.api.ClusterCursors;
import io.distric.api.Event;
import org.jspecify.annotations.Nullable;

/**
 * The JSON text of an event, created when the first subscription needs it and shared by all.
 * Confined to one event loop.
 */
final class EventText {

  private final int partition;
  private @Nullable String tail;
  private @Nullable String tailWithoutData;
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

  /** Does the same for a client that may not read data. */
  String tailWithoutData(Event event) {
    if (tailWithoutData == null) {
      tailWithoutData = CloudEventJson.tail(event, out -> out.raw(VisibleEvents.fields(event)));
    }
    return tailWithoutData;
  }

  /** The cursor after the event, if there is only one partition. */
  String cursor(ClusterCursors cursors, long index, int ordinal) {
    if (cursor == null) {
      cursor = cursors.after(partition, index, ordinal);
    }
    return cursor;
  }
}
