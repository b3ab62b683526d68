package io.distric.verticle.stream;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.StreamConfig;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscriptions of a client, and the events for them, which come from the {@link StreamHub}.
 * Confined to the event loop of its connection.
 *
 * <p>Events for a slow client are not queued. When the connection has drained, the subscriptions
 * continue from the journal. If it does not drain in time, it is closed.
 */
final class EventFeed {

  private static final Logger LOG = LoggerFactory.getLogger(EventFeed.class);
  private static final long NO_TIMER = -1;
  private static final long KEY_CHECK_MILLIS = 5000;

  private final Vertx vertx;
  private final StreamHub hub;
  private final StreamConfig limits;
  private final BooleanSupplier allowed;
  private final Connection connection;
  private final Map<String, Subscription> subscriptions = new LinkedHashMap<>();
  private long stallTimer = NO_TIMER;
  private long keyTimer = NO_TIMER;
  private boolean closed;

  /**
   * Creates a feed for a stream that the hub has admitted.
   *
   * @param allowed whether the key of the client is still valid
   */
  EventFeed(Vertx vertx, StreamHub hub, BooleanSupplier allowed, Connection connection) {
    this.vertx = vertx;
    this.hub = hub;
    this.limits = hub.limits();
    this.allowed = allowed;
    this.connection = connection;
  }

  /** Sends frames in the format of a protocol. */
  interface Connection {
    /** Returns true if the connection cannot take more data. */
    boolean full();

    /**
     * Sends a frame.
     *
     * @param cursor position after the frame; null: it has none
     */
    void write(String frame, @Nullable String cursor);

    /**
     * Ends the connection.
     *
     * @param problem error for the client; null: none
     */
    void end(@Nullable Problem problem);

    /** The client has stopped reading, or reads again. */
    default void stalled(boolean stalled) {}
  }

  /** Starts the only subscription of a client, and checks its key from time to time. */
  void start(StreamRequest.Subscribe request) {
    subscribe(request);
    if (!closed) {
      keyTimer = vertx.setPeriodic(KEY_CHECK_MILLIS, timer -> checkKey());
    }
  }

  /**
   * Starts a subscription.
   *
   * @throws RefusedException if the client has one with the same id, or too many
   */
  void subscribe(StreamRequest.Subscribe request) {
    String id = request.id();
    if (subscriptions.containsKey(id)) {
      throw new RefusedException(
          ProblemCode.SUBSCRIPTION_EXISTS.problem(
              "the stream already has a subscription '" + id + "'; use another id"));
    }
    if (subscriptions.size() >= limits.subscriptionsMax()) {
      throw new RefusedException(
          ProblemCode.TOO_MANY_SUBSCRIPTIONS.problem(
              "the stream already has "
                  + limits.subscriptionsMax()
                  + " subscriptions, the maximum; end one, or open another stream"));
    }
    Subscription subscription = hub.subscribe(this, request);
    subscriptions.put(id, subscription);
    String cursor = subscription.cursor();
    // A client that is disconnected before the gap has to keep its cursor, to get the gap again.
    String from = subscription.foreignCursor().orElse(cursor);
    send(request.format().subscribed(id, from), from);
    if (!from.equals(cursor)) {
      send(request.format().gap(id, from, cursor), cursor);
    }
    hub.begin(subscription);
  }

  void unsubscribe(String id) {
    Optional.ofNullable(subscriptions.remove(id)).ifPresent(hub::unsubscribe);
  }

  /** Ends the stream of a client whose key has expired or was revoked. */
  void checkKey() {
    if (!allowed.getAsBoolean()) {
      end(ProblemCode.UNAUTHORIZED.problem("the key has expired or was revoked"));
    }
  }

  /** Returns true if the connection cannot take more data. */
  boolean full() {
    return closed || connection.full();
  }

  /** Runs an action and closes only this connection if it fails. */
  void isolated(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException bug) {
      LOG.error("An event stream is closed because of a bug; the client can connect again", bug);
      end(ProblemCode.INTERNAL.problem("internal error; the log of the node has the cause"));
    }
  }

  /** Sends an event. The connection must not be full. */
  void sendEvent(String frame, String cursor) {
    hub.countEvent();
    send(frame, cursor);
  }

  /**
   * Sends a frame.
   *
   * @param cursor position after the frame; null: it has none
   */
  void send(String frame, @Nullable String cursor) {
    if (closed) {
      return;
    }
    connection.write(frame, cursor);
    if (stallTimer == NO_TIMER && full()) {
      connection.stalled(true);
      stallTimer = vertx.setTimer(limits.stallTimeout().toMillis(), fired -> onStalled());
    }
  }

  /** The connection can take data again. */
  void onDrained() {
    if (stallTimer != NO_TIMER) {
      cancelStallTimer();
      connection.stalled(false);
    }
    List.copyOf(subscriptions.values()).forEach(hub::advance);
  }

  private void onStalled() {
    if (closed || !full()) {
      onDrained();
      return;
    }
    hub.countCut();
    end(null);
  }

  /** Ends the subscriptions and the connection. */
  void end(@Nullable Problem problem) {
    if (!closed) {
      onClosed();
      connection.end(problem);
    }
  }

  /** The client has disconnected. */
  void onClosed() {
    if (closed) {
      return;
    }
    closed = true;
    cancelStallTimer();
    vertx.cancelTimer(keyTimer);
    subscriptions.values().forEach(hub::unsubscribe);
    subscriptions.clear();
    hub.closed();
  }

  private void cancelStallTimer() {
    if (stallTimer != NO_TIMER) {
      vertx.cancelTimer(stallTimer);
      stallTimer = NO_TIMER;
    }
  }
}
