package io.distric.verticle.stream;

import io.distric.api.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response with Server-Sent Events. After a lost connection, the client connects again with
 * the id of its last event, which is a cursor. Confined to its event loop.
 */
final class EventResponse implements EventFeed.Connection {

  static final String MEDIA_TYPE = "text/event-stream";

  /** A comment, which clients ignore. */
  private static final Buffer HEARTBEAT = Buffer.buffer(":\n\n");

  private final Vertx vertx;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final StreamHub hub;
  private final EventFeed feed;
  private long heartbeatTimer = -1;

  EventResponse(Vertx vertx, HttpServerRequest request, BooleanSupplier allowed, StreamHub hub) {
    this.vertx = vertx;
    this.request = request;
    this.response = request.response();
    this.hub = hub;
    this.feed = new EventFeed(vertx, hub, allowed, this);
  }

  void open(StreamRequest.Subscribe subscribe, long heartbeatMillis) {
    heartbeatTimer = vertx.setPeriodic(heartbeatMillis, timer -> sendHeartbeat());
    feed.isolated(
        () -> {
          begin();
          feed.start(subscribe);
        });
  }

  private void begin() {
    response
        .setChunked(true)
        .putHeader(HttpHeaders.CONTENT_TYPE, MEDIA_TYPE)
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        // Without this header, nginx sends events only when its buffer is full.
        .putHeader("X-Accel-Buffering", "no")
        .setWriteQueueMaxSize(hub.limits().socketBytesMax())
        .drainHandler(drained -> feed.onDrained())
        .exceptionHandler(broken -> onClosed())
        .closeHandler(gone -> onClosed());
    hub.endAtShutdown(request.connection(), feed);
  }

  @Override
  public boolean full() {
    return response.closed() || response.writeQueueFull();
  }

  @Override
  public void write(String frame, @Nullable String cursor) {
    Buffer event = Buffer.buffer();
    if (cursor != null) {
      event.appendString("id: ").appendString(cursor).appendString("\n");
    }
    // Values from clients can contain line breaks between JSON tokens, which would end the event.
    String line = frame.replace('\n', ' ').replace('\r', ' ');
    response.write(event.appendString("data: ").appendString(line).appendString("\n\n"));
  }

  private void sendHeartbeat() {
    if (!feed.full()) {
      response.write(HEARTBEAT);
    }
  }

  @Override
  public void end(@Nullable Problem problem) {
    release();
    if (problem != null && !response.closed()) {
      write(StreamFrames.error(null, problem), null);
    }
    Future<Void> ended = response.end();
    if (request.version() == HttpVersion.HTTP_2) {
      // Other requests use the same connection.
      vertx.setTimer(
          StreamHub.CLOSING_MILLIS,
          late -> {
            if (!ended.isComplete()) {
              response.reset();
            }
          });
    } else {
      ended.onComplete(sent -> request.connection().close());
      hub.disconnect(request.connection());
    }
  }

  private void onClosed() {
    release();
    feed.onClosed();
  }

  private void release() {
    vertx.cancelTimer(heartbeatTimer);
    hub.forget(request.connection(), feed);
  }
}
