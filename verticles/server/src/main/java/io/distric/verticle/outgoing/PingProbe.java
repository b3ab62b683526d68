package io.distric.verticle.outgoing;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import java.util.concurrent.TimeUnit;

/**
 * Confined to the context of the transport. Asks a silent HTTP/2 connection whether it is alive,
 * because a firewall can forget a connection without telling either end.
 */
final class PingProbe {

  /** Requests that are written within this time after the death of a connection are lost. */
  private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final long PATIENCE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);

  private final HttpConnection connection;
  private final long patienceNanos;
  private long heardNanos = System.nanoTime();
  private Future<Void> answer = Future.succeededFuture();

  /**
   * Creates the probe of a new connection.
   *
   * @param connectNanos how long the connection took to open, which is several round trips
   */
  PingProbe(HttpConnection connection, long connectNanos) {
    this.connection = connection;
    this.patienceNanos = Math.max(PATIENCE_NANOS_MIN, connectNanos);
  }

  void onFrame() {
    heardNanos = System.nanoTime();
  }

  /** Succeeds as soon as the connection is known to be alive. */
  Future<Void> confirm() {
    long now = System.nanoTime();
    if (now - heardNanos < SILENCE_NANOS) {
      return Future.succeededFuture();
    }
    if (answer.isComplete()) {
      answer =
          connection
              .ping(Buffer.buffer(new byte[Long.BYTES]))
              .onSuccess(_ -> onFrame())
              .timeout(patienceNanos, TimeUnit.NANOSECONDS)
              .<Void>mapEmpty()
              // The answer can wait behind a long response.
              .recover(
                  cause ->
                      heardNanos - now > 0 ? Future.succeededFuture() : Future.failedFuture(cause));
    }
    return answer;
  }
}
