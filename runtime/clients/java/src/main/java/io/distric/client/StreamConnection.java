package io.distric.client;

import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket of an event stream. Threads of the HTTP client fill its queue, and one thread takes
 * frames from it. Any thread can close it.
 */
final class StreamConnection implements WebSocket.Listener {

  static final String PATH = Request.API + "/stream";
  static final Pings PINGS = new Pings(Duration.ofSeconds(5), 3);

  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);

  /** Maximum number of frames in the queue. A reader that is slower holds back the node. */
  private static final int FRAMES_MAX = 64;

  /** Close code for a client that reads too slowly; the reason is its last cursor. */
  private static final int TRY_AGAIN_LATER = 1013;

  /**
   * Finds a node whose machine has vanished without closing the connection.
   *
   * @param interval quiet time after which a ping is sent
   * @param unansweredMax number of such times in a row after which the connection is lost
   */
  record Pings(Duration interval, int unansweredMax) {}

  /**
   * An element of the queue.
   *
   * @param text a frame, or the reason for the end
   */
  private record Arrival(String text, boolean isEnd) {}

  private final URI node;
  private final URI url;
  private final Pings pings;
  private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
  private final StringBuilder partial = new StringBuilder();
  private final AtomicBoolean heard = new AtomicBoolean();
  private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();
  private long quietNanos;
  private int unanswered;

  StreamConnection(URI node, Pings pings) {
    this.node = node;
    url = URI.create(node.toString().replaceFirst("http", "ws") + PATH);
    this.pings = pings;
  }

  URI url() {
    return url;
  }

  /** Connects, and sends the first frame. */
  void open(Transport transport, String frame) {
    transport.confirmNamespace(node);
    WebSocket.Builder builder = transport.http().newWebSocketBuilder().connectTimeout(OPEN_TIMEOUT);
    String key = transport.key();
    if (key != null) {
      builder.header(Transport.KEY_HEADER, key);
    }
    String namespace = transport.namespace().name();
    if (namespace != null) {
      builder.header(ChosenNamespace.HEADER, namespace);
    }
    try {
      builder.buildAsync(url, this).thenCompose(open -> open.sendText(frame, true)).get();
    } catch (ExecutionException e) {
      throw notOpened(e.getCause());
    } catch (InterruptedException e) {
      throw CallInterruptedException.of(e);
    }
  }

  private DistricException notOpened(@Nullable Throwable cause) {
    if (!(cause instanceof WebSocketHandshakeException refused)) {
      return UnreachableException.streamNotOpened(url, 0, cause);
    }
    HttpResponse<?> answer = refused.getResponse();
    return Transport.refusal(answer, String.valueOf(answer.body()), cause)
            instanceof ProblemException problem
        ? new ProblemException(url, problem.status(), problem.problem(), cause)
        : UnreachableException.streamNotOpened(url, answer.statusCode(), cause);
  }

  /**
   * Returns the next frame; null if none has arrived in this time.
   *
   * @throws UnreachableException if the connection is lost
   */
  @Nullable String take(long nanos) {
    long left = Math.max(0, nanos);
    do {
      long wait = Math.min(left, pings.interval().toNanos() - quietNanos);
      Arrival arrival = poll(wait);
      if (arrival != null && arrival.isEnd()) {
        throw UnreachableException.streamLost(url, arrival.text());
      }
      if (arrival != null) {
        socket.join().request(1);
        return arrival.text();
      }
      left -= wait;
      countQuiet(wait);
    } while (left > 0);
    return null;
  }

  private @Nullable Arrival poll(long nanos) {
    try {
      return arrivals.poll(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw CallInterruptedException.of(e);
    }
  }

  /** Counts only the time in which the reader waits, because a full queue holds back pongs too. */
  private void countQuiet(long nanos) {
    quietNanos += nanos;
    if (quietNanos < pings.interval().toNanos()) {
      return;
    }
    quietNanos = 0;
    unanswered = heard.getAndSet(false) ? 0 : unanswered + 1;
    if (unanswered >= pings.unansweredMax()) {
      throw UnreachableException.streamLost(
          url, "the node does not answer on the event stream; check that it runs");
    }
    var unused = socket.thenCompose(open -> open.sendPing(ByteBuffer.allocate(0)));
  }

  /** Closes the connection, also if it is still being opened, and wakes the reader. */
  void close() {
    var unused = socket.thenAccept(WebSocket::abort);
    arrivals.add(new Arrival("the event stream is closed", true));
  }

  @Override
  public void onOpen(WebSocket open) {
    socket.complete(open);
    open.request(FRAMES_MAX);
  }

  @Override
  public @Nullable CompletionStage<?> onPing(WebSocket open, ByteBuffer message) {
    return onPong(open, message);
  }

  @Override
  public @Nullable CompletionStage<?> onPong(WebSocket open, ByteBuffer message) {
    heard.set(true);
    open.request(1);
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onText(WebSocket open, CharSequence data, boolean last) {
    heard.set(true);
    partial.append(data);
    if (last) {
      arrivals.add(new Arrival(partial.toString(), false));
      partial.setLength(0);
    } else {
      open.request(1);
    }
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onClose(WebSocket open, int code, String reason) {
    String why =
        switch (code) {
          case TRY_AGAIN_LATER ->
              ": this client reads events too slowly"
                  + (reason.isEmpty() ? ")" : "; the last cursor is '" + reason + "')");
          default -> reason.isEmpty() ? "); check that the node runs" : ": " + reason + ")";
        };
    arrivals.add(new Arrival("the node closed the event stream (code " + code + why, true));
    return null;
  }

  @Override
  public void onError(WebSocket open, Throwable error) {
    arrivals.add(
        new Arrival("the event stream failed: " + error + "; check that the node runs", true));
  }
}
