package io.distric.verticle.stream;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.api.Event;
import io.distric.api.LiveEvent;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.Scope;
import io.distric.config.StreamConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import io.distric.telemetry.Metrics;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.stream.StreamRequest.From;
import io.distric.verticle.vertx.Connections;
import io.micrometer.core.instrument.Counter;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.http.HttpConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends events to the streams of one event loop, and is confined to it. Receives no events while
 * there are no subscriptions.
 *
 * <p>Batches are published after they are in the journal. A subscription that has read the journal
 * up to the last published batch can therefore continue with live events without missing any. An
 * error closes only the connection of its client, see {@link EventFeed#isolated}.
 */
final class StreamHub {

  /** Time in which a client can still read the end of its stream. */
  static final long CLOSING_MILLIS = 2000;

  private static final int RETRY_SECONDS = 5;
  private static final long CONFIRM_AGAIN_MILLIS = 1000;

  private final Vertx vertx;
  private final StreamConfig limits;
  private final Scope scope;
  private final List<EventJournal> journals;
  private final ClusterCursors cursors;
  private final PartitionGateway gateway;
  private final AtomicInteger open;
  private final Counter sent;
  private final Counter cut;
  private final SubscriptionIndex subscriptions = new SubscriptionIndex();
  private final List<MessageConsumer<?>> consumers = new ArrayList<>();

  /** The Server-Sent Events of each connection. With HTTP/2, it can have several. */
  private final Map<HttpConnection, Set<EventFeed>> responses = new HashMap<>();

  /** Log index of each partition. Only events after it are still to be published. */
  private final long[] published;

  private final CatchUp catchUp;

  StreamHub(Vertx vertx, StreamParts parts, AtomicInteger open) {
    this.vertx = vertx;
    this.open = open;
    scope = parts.config().scope();
    limits = parts.config().stream();
    journals = parts.journals();
    cursors = parts.cursors();
    gateway = parts.gateway();
    published = new long[journals.size()];
    sent = parts.registry().counter(Metrics.STREAM_EVENTS);
    cut = parts.registry().counter(Metrics.STREAMS_CUT);
    catchUp = new CatchUp(limits, journals, parts.queries(), published);
  }

  StreamConfig limits() {
    return limits;
  }

  /** Returns a subscription as a client may have it, or refuses it. */
  StreamRequest.Subscribe check(StreamRequest.Subscribe request, StreamFilter allowed) {
    return request.within(allowed);
  }

  /** Adds a subscription. {@link #begin} starts it. */
  Subscription subscribe(EventFeed client, StreamRequest.Subscribe request) {
    if (subscriptions.isEmpty()) {
      listen();
    }
    Subscription subscription = new Subscription(client, request, cursors, start(request.from()));
    subscriptions.add(subscription);
    return subscription;
  }

  /** Starts a new subscription. If its cursor is after the end of a log, the client gets a gap. */
  void begin(Subscription subscription) {
    for (int p = 0; p < published.length; p++) {
      checkCursor(subscription, p);
    }
    advance(subscription);
  }

  /** The leader confirms the end, because the cursor may come from a node with newer entries. */
  private void checkCursor(Subscription subscription, int partition) {
    if (subscription.ended() || !subscription.isBeyond(partition, catchUp.lastIndex(partition))) {
      return;
    }
    Future.fromCompletionStage(gateway.confirm(partition), vertx.getOrCreateContext())
        .onSuccess(
            unconfirmed -> {
              if (unconfirmed.isPresent()) {
                vertx.setTimer(CONFIRM_AGAIN_MILLIS, _ -> checkCursor(subscription, partition));
              } else if (!subscription.ended()) {
                long end = gateway.applied(partition);
                subscription
                    .client()
                    .isolated(() -> catchUp.limitToEnd(subscription, partition, end));
              }
            });
  }

  void unsubscribe(Subscription subscription) {
    if (subscription.ended()) {
      return;
    }
    subscription.end();
    subscriptions.remove(subscription);
    if (subscriptions.isEmpty()) {
      consumers.forEach(MessageConsumer::unregister);
      consumers.clear();
    }
  }

  void advance(Subscription subscription) {
    subscription.client().isolated(() -> catchUp.advance(subscription));
  }

  void countEvent() {
    sent.increment();
  }

  /** Counts a stream that was closed because its client did not read. */
  void countCut() {
    cut.increment();
  }

  /** Counts a new stream. Returns the error if the node already has the maximum. */
  @Nullable Problem admit() {
    int max = limits.connectionsMax(scope);
    if (open.incrementAndGet() <= max) {
      return null;
    }
    open.decrementAndGet();
    return ProblemCode.TOO_MANY_STREAMS.retry(
        "the node already has "
            + max
            + " streams, the maximum (stream.connectionsMax)"
            + (max < limits.connectionsMax() ? scope.memoryHint() : "")
            + "; close one, or try again",
        RETRY_SECONDS);
  }

  void closed() {
    open.decrementAndGet();
  }

  /** Ends a response when its connection shuts down. Vert.x keeps one handler per connection. */
  void endAtShutdown(HttpConnection connection, EventFeed feed) {
    responses.computeIfAbsent(connection, it -> new HashSet<>()).add(feed);
    connection.shutdownHandler(
        ignored ->
            List.copyOf(responses.getOrDefault(connection, Set.of()))
                .forEach(each -> each.end(null)));
  }

  void forget(HttpConnection connection, EventFeed feed) {
    responses.computeIfPresent(
        connection, (it, feeds) -> feeds.remove(feed) && feeds.isEmpty() ? null : feeds);
  }

  /**
   * Closes the connection of a client, even if the client has stopped reading. Vert.x would first
   * wait until all data of the stream is sent.
   */
  void disconnect(HttpConnection connection) {
    Channel channel = Connections.handlerOf(connection).channel();
    vertx.setTimer(
        CLOSING_MILLIS,
        late -> {
          if (channel.isOpen()) {
            // The first handler closes at once. Others would wait for the data.
            var _ = channel.pipeline().firstContext().close();
          }
        });
  }

  private void listen() {
    EventBus bus = vertx.eventBus();
    consumers.add(bus.<EventBatch>localConsumer(Addresses.EVENTS, sent -> onBatch(sent.body())));
    consumers.add(bus.<LiveEvent>localConsumer(Addresses.LIVE, sent -> onLive(sent.body())));
    for (int p = 0; p < published.length; p++) {
      published[p] = Math.max(published[p], journals.get(p).lastIndex());
    }
  }

  private Position[] start(From from) {
    return IntStream.range(0, published.length)
        .mapToObj(partition -> start(from, partition))
        .toArray(Position[]::new);
  }

  private Position start(From from, int partition) {
    EventJournal journal = journals.get(partition);
    Position now = new Position(partition, journal.lastIndex() + 1, 0);
    return switch (from) {
      case From.Edge edge ->
          edge == From.Edge.NOW ? now : new Position(partition, EventJournal.START, 0);
      case From.After(Cursor cursor) ->
          cursors.isForeign(cursor) ? now : cursor.position(partition).orElse(now);
    };
  }

  private void onBatch(EventBatch batch) {
    int partition = batch.partition();
    long index = batch.index();
    List<Event> events = batch.events();
    if (events.isEmpty()) {
      onReplayed(partition, index);
      return;
    }
    List<Subscription> behind = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      EventText text = new EventText(partition);
      Event event = events.get(i);
      int ordinal = i;
      subscriptions.forEach(
          event,
          subscription -> {
            if (!subscription.live() || !subscription.awaits(partition, index, ordinal)) {
              return;
            }
            align(subscription);
            if (subscription.client().full()) {
              // Continues from the journal at this event when the connection has room.
              subscription.setLive(false);
              subscription.moveTo(partition, index, ordinal);
              behind.add(subscription);
            } else {
              subscription
                  .client()
                  .isolated(() -> subscription.take(batch, ordinal, text, EventClients.LIVE));
            }
          });
    }
    published[partition] = Math.max(published[partition], index);
    behind.forEach(this::advance);
  }

  /**
   * Entries up to an index were applied, but their events were not published. They are only in the
   * journal.
   */
  private void onReplayed(int partition, long index) {
    if (index <= published[partition]) {
      return;
    }
    List<Subscription> live = subscriptions.live();
    live.forEach(this::align);
    published[partition] = index;
    for (Subscription subscription : live) {
      subscription.setLive(false);
      advance(subscription);
    }
  }

  /**
   * Moves a live subscription after the last published event. It has received all events that match
   * its filter.
   */
  private void align(Subscription subscription) {
    for (int p = 0; p < published.length; p++) {
      if (subscription.index(p) <= published[p]) {
        subscription.moveTo(p, published[p] + 1, 0);
      }
    }
  }

  private void onLive(LiveEvent event) {
    for (Subscription subscription : subscriptions.unfiltered()) {
      EventFeed client = subscription.client();
      if (subscription.filter().includes(event.type()) && !client.full()) {
        String frame = subscription.format().live(subscription.id(), event);
        client.isolated(() -> client.send(frame, null));
      }
    }
  }
}
