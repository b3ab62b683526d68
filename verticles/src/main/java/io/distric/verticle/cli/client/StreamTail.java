package io.distric.verticle.cli.client;

import io.distric.api.ProblemCode;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Prints the events of a stream. */
final class StreamTail {

  private static final long PING_MILLIS = 5_000;

  /** After this number of pings without an answer, the connection is regarded as lost. */
  private static final int PINGS_MAX = 3;

  private final Terminal terminal;

  /** Completes with the reason if the stream ends early, else with an empty text. */
  private final CompletableFuture<String> ended = new CompletableFuture<>();

  private final Predicate<JsonObject> isLast;
  private final UnaryOperator<String> line;
  private long left;

  /** Cursor of the last frame; empty: none was received. */
  private String cursor = "";

  private boolean refused;

  StreamTail(Terminal terminal) {
    this(terminal, event -> false, frame -> frame);
  }

  /**
   * Creates a reader.
   *
   * @param isLast returns whether an event is the last one to print
   * @param line returns the text to print for an event in JSON
   */
  StreamTail(Terminal terminal, Predicate<JsonObject> isLast, UnaryOperator<String> line) {
    this.terminal = terminal;
    this.isLast = isLast;
    this.line = line;
  }

  /** Returns a subscription to the events that pass a filter, beginning at a cursor. */
  static JsonObject subscription(String id, JsonObject filter, String from) {
    return new JsonObject()
        .put("op", "subscribe")
        .put("id", id)
        .put("filter", filter)
        .put("from", from);
  }

  /** Returns the cursor after the last frame, or an empty text if none was received. */
  String cursor() {
    return cursor;
  }

  /** Returns whether the node has refused the subscription. */
  boolean refused() {
    return refused;
  }

  /** Returns how many events are still to print. */
  long remaining() {
    return left;
  }

  int run(NodeClient client, JsonObject subscription, long count)
      throws CliException, InterruptedException {
    return run(client, subscription, count, PING_MILLIS, PINGS_MAX);
  }

  int run(NodeClient client, JsonObject subscription, long count, long pingMillis, int pingsMax)
      throws CliException, InterruptedException {
    left = count;
    StreamFrames frames = new StreamFrames(this::show, ended::complete);
    WebSocket socket = client.stream(frames);
    socket.sendText(subscription.encode(), true).join();
    String reason = awaitEnd(socket, frames, pingMillis, pingsMax);
    socket.abort();
    if (!reason.isEmpty()) {
      throw CliException.of(ProblemCode.UNREACHABLE, reason);
    }
    return ExitCode.OK;
  }

  /**
   * Returns the reason why the stream ended early, or an empty text. A node whose machine has
   * vanished does not close the connection, but it does not answer pings either.
   */
  private String awaitEnd(WebSocket socket, StreamFrames frames, long pingMillis, int pingsMax)
      throws InterruptedException {
    int unanswered = 0;
    while (unanswered < pingsMax) {
      try {
        return ended.get(pingMillis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException quiet) {
        unanswered = frames.heard() ? 0 : unanswered + 1;
        var _ = socket.sendPing(ByteBuffer.allocate(0));
      } catch (ExecutionException bug) {
        throw new IllegalStateException("internal error: the event stream has no reason", bug);
      }
    }
    return "the node does not answer on the event stream; check that it runs";
  }

  private void show(String text) {
    JsonObject frame = new JsonObject(text);
    // The frame of a gap has its cursor in the field "to".
    cursor = frame.getString("cursor", frame.getString("to", cursor));
    switch (frame.getString("op", "")) {
      case "event" -> {
        if (left > 0) {
          terminal.print(line.apply(text));
        }
        if (--left == 0 || isLast.test(frame)) {
          ended.complete("");
        }
      }
      case "gap" ->
          terminal.printError(
              "events are missing here, because this node has deleted them, or never had them: "
                  + text);
      case "error" -> {
        refused = true;
        ended.complete(frame.getJsonObject("error").getString("detail"));
      }
      default -> {
        // Confirms the subscription.
      }
    }
  }
}
