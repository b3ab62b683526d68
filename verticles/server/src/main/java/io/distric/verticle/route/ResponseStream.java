package io.distric.verticle.route;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Writes a large response from a thread that may block. Waits for slow clients. Created on the
 * event loop of the request; then confined to one thread.
 */
public final class ResponseStream extends OutputStream {

  private static final int CHUNK_BYTES = 1 << 18;
  private static final int CLIENT_SECONDS = 60;

  private final HttpServerResponse response;
  private final Context loop = Objects.requireNonNull(Vertx.currentContext(), "no event loop");
  private Buffer chunk = Buffer.buffer(CHUNK_BYTES);
  private boolean begun;

  public ResponseStream(HttpServerResponse response, String type) {
    this.response = response;
    response.setChunked(true).putHeader(HttpHeaders.CONTENT_TYPE, type);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int count) throws IOException {
    chunk.appendBytes(bytes, from, count);
    if (chunk.length() >= CHUNK_BYTES) {
      send();
    }
  }

  private void send() throws IOException {
    Buffer full = chunk;
    chunk = Buffer.buffer(CHUNK_BYTES);
    begun = true;
    await(() -> response.write(full));
  }

  /** Ends the response. */
  @Override
  public void close() throws IOException {
    Buffer last = chunk;
    await(() -> response.end(last));
  }

  /**
   * Reports an error, or breaks the connection if the client already has a part of the response.
   */
  public void fail(Runnable report) {
    loop.runOnContext(
        now -> {
          if (begun) {
            response.reset();
          } else {
            response.setChunked(false);
            report.run();
          }
        });
  }

  private void await(Supplier<Future<Void>> write) throws IOException {
    Promise<Void> written = Promise.promise();
    loop.runOnContext(now -> write.get().onComplete(written));
    try {
      written.future().await(CLIENT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException slow) {
      throw new IOException("the client does not read the response", slow);
    } catch (RuntimeException closed) {
      throw new IOException("the client has closed the connection", closed);
    }
  }
}
