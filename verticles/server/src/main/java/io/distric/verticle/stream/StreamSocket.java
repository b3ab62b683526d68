package io.distric.verticle.stream;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.vertx.Connections;
import io.distric.verticle.vertx.ServerShutdown;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.ServerWebSocket;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket for events. If a client does not read them in time, the WebSocket is closed with the
 * last cursor as reason. Confined to its event loop.
 */
final class StreamSocket implements EventFeed.Connection {

  private static final short TRY_AGAIN_LATER = 1013;
  private static final short GOING_AWAY = 1001;
  private static final short POLICY_VIOLATION = 1008;
  private static final short TOO_BIG = 1009;
  private static final short INTERNAL_ERROR = 1011;
  private static final int REASON_BYTES_MAX = 123;
  private static final Buffer PING = Buffer.buffer("distric");

  private final Vertx vertx;
  private final ServerWebSocket socket;
  private final StreamFilter scope;
  private final HttpConnection connection;
  private final StreamHub hub;
  private final EventFeed feed;
  private String lastCursor = "";
  private long pingTimer = -1;

  StreamSocket(
      Vertx vertx,
      ServerWebSocket socket,
      StreamFilter scope,
      BooleanSupplier allowed,
      HttpConnection connection,
      StreamHub hub) {
    this.vertx = vertx;
    this.socket = socket;
    this.scope = scope;
    this.connection = connection;
    this.hub = hub;
    this.feed = new EventFeed(vertx, hub, allowed, this);
  }

  void open(long pingMillis) {
    pingTimer = vertx.setPeriodic(pingMillis, timer -> ping());
    feed.isolated(this::begin);
  }

  private void begin() {
    socket.setWriteQueueMaxSize(hub.limits().socketBytesMax());
    socket.drainHandler(drained -> feed.onDrained());
    socket.textMessageHandler(this::onText);
    socket.binaryMessageHandler(
        bytes ->
            refuse(
                null,
                ProblemCode.BAD_FRAME.problem("frames of the stream must be text, not binary")));
    socket.exceptionHandler(this::onBroken);
    ServerShutdown.watch(
        Connections.handlerOf(connection).pipeline(),
        () -> socket.close(GOING_AWAY, "the node shuts down"));
    socket.endHandler(
        ignored -> {
          onClosed();
          hub.disconnect(connection);
        });
    socket.closeHandler(ignored -> onClosed());
  }

  @Override
  public boolean full() {
    // Between the client's Close frame and the end of the connection, writeQueueFull() throws.
    return socket.isClosed() || socket.writeQueueFull();
  }

  @Override
  public void write(String frame, @Nullable String cursor) {
    lastCursor = Objects.requireNonNullElse(cursor, lastCursor);
    socket.writeTextMessage(frame);
  }

  /** Also stops reading requests, because the responses would be queued. */
  @Override
  public void stalled(boolean stalled) {
    if (stalled) {
      socket.pause();
    } else {
      socket.resume();
    }
  }

  private void onBroken(Throwable cause) {
    switch (cause) {
      case CorruptedWebSocketFrameException frame ->
          socket.close((short) frame.closeStatus().code(), frame.closeStatus().reasonText());
      // Vert.x uses this exception for too long messages of several frames.
      case IllegalStateException _ -> socket.close(TOO_BIG, "the message is too long");
      default -> socket.close();
    }
  }

  private void ping() {
    feed.checkKey();
    if (!feed.full()) {
      socket.writePing(PING);
    }
  }

  private void onText(String frame) {
    switch (StreamRequest.parse(frame)) {
      case StreamRequest.Subscribe subscribe -> {
        try {
          feed.subscribe(hub.check(subscribe, scope));
        } catch (RefusedException e) {
          refuse(subscribe.id(), e.problem());
        }
      }
      case StreamRequest.Unsubscribe unsubscribe -> feed.unsubscribe(unsubscribe.id());
      case StreamRequest.Broken broken -> refuse(broken.id(), broken.problem());
    }
  }

  private void refuse(@Nullable String id, Problem problem) {
    feed.send(StreamFrames.error(id, problem), null);
  }

  @Override
  public void end(@Nullable Problem problem) {
    vertx.cancelTimer(pingTimer);
    // A paused socket would not receive the client's response to the Close frame.
    socket.resume();
    if (problem == null) {
      // The client does not read in time.
      socket.close(TRY_AGAIN_LATER, lastCursor.length() > REASON_BYTES_MAX ? "" : lastCursor);
    } else if (problem.code().equals(ProblemCode.INTERNAL.code())) {
      socket.close(INTERNAL_ERROR, "an unexpected error; the log of the node has the cause");
    } else {
      socket.close(POLICY_VIOLATION, problem.detail());
    }
    hub.disconnect(connection);
  }

  private void onClosed() {
    vertx.cancelTimer(pingTimer);
    feed.onClosed();
  }
}
