package io.distric.verticle.stream;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.api.Event;
import io.distric.protocol.EventBatch;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A subscription of a client, and its position in each partition. Confined to the event loop of its
 * connection.
 */
final class Subscription {

  private final EventFeed client;
  private final StreamRequest.Subscribe request;
  private final ClusterCursors cursors;
  private final String head;

  /** Next event for each partition: index of the log entry, and position in this entry. */
  private final long[] index;

  private final int[] ordinal;
  private boolean live;
  private boolean reading;
  private boolean ended;

  /**
   * Creates a subscription that reads from the journal first.
   *
   * @param client receives its frames
   * @param request id, filter and format that the client has chosen
   * @param start first position in each partition
   */
  Subscription(
      EventFeed client, StreamRequest.Subscribe request, ClusterCursors cursors, Position[] start) {
    this.client = client;
    this.request = request;
    this.cursors = cursors;
    head = request.format().eventHead(request.id());
    index = new long[start.length];
    ordinal = new int[start.length];
    for (Position position : start) {
      moveTo(position.partition(), position.index(), position.ordinal());
    }
  }

  EventFeed client() {
    return client;
  }

  String id() {
    return request.id();
  }

  StreamFormat format() {
    return request.format();
  }

  StreamFilter filter() {
    return request.filter();
  }

  /** True if it receives live events, false if it reads the journal. */
  boolean live() {
    return live;
  }

  void setLive(boolean live) {
    this.live = live;
  }

  /** True while it waits for a page of the journal. */
  boolean reading() {
    return reading;
  }

  void reading(boolean reading) {
    this.reading = reading;
  }

  /** True if the client has disconnected or unsubscribed. */
  boolean ended() {
    return ended;
  }

  void end() {
    ended = true;
    live = false;
  }

  long index(int partition) {
    return index[partition];
  }

  void moveTo(int partition, long index, int ordinal) {
    this.index[partition] = index;
    this.ordinal[partition] = ordinal;
  }

  /** Returns true if the event is after the current position. */
  boolean awaits(int partition, long index, int ordinal) {
    long at = this.index[partition];
    return index > at || (index == at && ordinal >= this.ordinal[partition]);
  }

  /** Returns whether its position is too high for a log that ends at an index. */
  boolean isBeyond(int partition, long end) {
    // The next event can be the first one of the entry after the end.
    long at = index[partition];
    return at - 1 > end || (at - 1 == end && ordinal[partition] > 0);
  }

  /** Returns the cursor at which the client wants to continue, if it is one of another cluster. */
  Optional<String> foreignCursor() {
    return request.from() instanceof StreamRequest.From.After(Cursor cursor)
            && cursors.isForeign(cursor)
        ? Optional.of(cursor.text())
        : Optional.empty();
  }

  /** Returns the cursor of its position. */
  String cursor() {
    Position[] positions = new Position[index.length];
    for (int p = 0; p < positions.length; p++) {
      positions[p] = new Position(p, index[p], ordinal[p]);
    }
    return cursors.text(List.of(positions));
  }

  /**
   * Sends an event if it matches the filter, and moves the position after it.
   *
   * @param batch the events of a log entry
   * @param place position of the event in the batch
   * @param text its JSON text
   */
  void take(EventBatch batch, int place, EventText text, EventClients clients) {
    long at = batch.index();
    Event event = batch.events().get(place);
    moveTo(batch.partition(), at, place + 1);
    String owner = request.filter().client();
    UUID instance = request.filter().instance();
    if (request.filter().passes(event)
        && (instance == null
            || instance.equals(event.instance())
            || clients.ancestors(event).contains(instance))
        && (owner == null || clients.belongsTo(owner, batch.events(), place))) {
      // With one partition, the cursor is the same for all subscriptions, so it is created once.
      String cursor = index.length == 1 ? text.cursor(cursors, at, place) : cursor();
      client.sendEvent(head + cursor + tail(event, text, batch.partition()), cursor);
    }
  }

  private String tail(Event event, EventText shared, int partition) {
    Event visible =
        request.filter().allowed().isLimited() ? VisibleEvents.outsideChildren(event) : event;
    EventText text = visible.equals(event) ? shared : new EventText(partition);
    return request.filter().hidesData() ? text.tailWithoutData(visible) : text.tail(visible);
  }
}
