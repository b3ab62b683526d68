package io.distric.verticle.messages;

import io.distric.codec.JsonText;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Parameters;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Created and ended on the event loop of a request; between these, one other thread reports. Sends
 * lines with the progress before the answer, if the request has {@code progress=true}.
 */
final class ProgressLines {

  private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Call call;
  private final Context loop;
  private final boolean wanted;
  private volatile boolean abandoned;
  private long sentAt = System.nanoTime() - EVERY_NANOS;

  ProgressLines(Call call) {
    this.call = call;
    this.loop = call.vertx().getOrCreateContext();
    this.wanted = Parameters.flag(call.request(), "progress");
    call.onEnd(() -> abandoned = true);
  }

  /** Whether the client has closed its connection. */
  boolean isAbandoned() {
    return abandoned;
  }

  /** Sends a line if it is time to. */
  void report(Supplier<JsonText> progress) {
    if (wanted && System.nanoTime() - sentAt >= EVERY_NANOS) {
      sentAt = System.nanoTime();
      Buffer line = Buffer.buffer(progress.get().newline().toBytes());
      loop.runOnContext(_ -> write(line));
    }
  }

  private void write(Buffer line) {
    HttpServerResponse response = call.response();
    if (response.closed() || response.ended() || response.writeQueueFull()) {
      return;
    }
    if (!response.headWritten()) {
      response.setChunked(true).putHeader(HttpHeaders.CONTENT_TYPE, "application/x-ndjson");
    }
    var _ = response.write(line);
  }

  void end(JsonText answer) {
    HttpServerResponse response = call.response();
    if (!response.headWritten()) {
      var _ = HttpResponses.json(call.request(), 200, answer);
    } else if (!response.closed()) {
      var _ = response.end(Buffer.buffer(answer.newline().toBytes()));
    }
  }
}
