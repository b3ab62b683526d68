package io.distric.verticle.ingest.http;

import io.distric.codec.GrowingBytes;
import io.distric.verticle.http.MemoryBudget;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;

/**
 * Collects the body of a request in one array. Refuses a too long body early, but reads and drops a
 * limited number of further bytes, so that the client can read the response.
 */
public final class Upload implements Handler<Buffer> {

  private static final int DROPPED_FACTOR = 16;

  private final HttpServerRequest request;
  private final Receiver receiver;
  private final long bytesMax;
  private final GrowingBytes bytes;
  private final MemoryBudget memory;
  private long held;
  private long dropped;
  private boolean refused;

  /** Gets the outcome of an upload. Exactly one method is called, unless the connection breaks. */
  public interface Receiver {

    /** Handles a request whose body is complete. */
    void received(HttpServerRequest request, byte[] bytes, int length);

    /** Refuses a request whose body is longer than the limit. */
    void tooLarge(HttpServerRequest request);

    /** Refuses a request for whose body there is not enough memory. */
    void tooMuch(HttpServerRequest request);
  }

  private Upload(
      HttpServerRequest request,
      Receiver receiver,
      long bytesMax,
      int expected,
      MemoryBudget memory) {
    this.request = request;
    this.receiver = receiver;
    this.bytesMax = bytesMax;
    this.bytes = new GrowingBytes(expected);
    this.memory = memory;
  }

  public static void read(
      HttpServerRequest request, Receiver receiver, long bytesMax, MemoryBudget memory) {
    String header = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    long announced = header == null ? GrowingBytes.UNKNOWN : Long.parseLong(header);
    boolean tooLarge = announced > bytesMax;
    Upload upload = new Upload(request, receiver, bytesMax, tooLarge ? 0 : (int) announced, memory);
    request.handler(upload);
    request.exceptionHandler(broken -> upload.release());
    if (tooLarge) {
      upload.refuse();
      receiver.tooLarge(request);
    } else {
      request.endHandler(upload::ended);
    }
  }

  /** Reads and drops a body, up to a limit. */
  public static void drop(HttpServerRequest request, long bytesMax) {
    request.handler(_ -> closeIfTooLong(request, request.bytesRead(), bytesMax));
  }

  @Override
  public void handle(Buffer chunk) {
    int length = chunk.length();
    if (refused) {
      drop(length);
      return;
    }
    if (bytes.size() + (long) length > bytesMax) {
      refuse();
      receiver.tooLarge(request);
      return;
    }
    int room = bytes.roomTakenFor(length);
    if (room > 0 && !memory.takeMore(room, held)) {
      refuse();
      receiver.tooMuch(request);
      return;
    }
    held += room;
    chunk.getBytes(bytes.roomFor(length), bytes.size());
    bytes.added(length);
  }

  private void ended(Void end) {
    if (!refused) {
      release();
      receiver.received(request, bytes.array(), bytes.size());
    }
  }

  private void refuse() {
    refused = true;
    bytes.clear();
    release();
  }

  /** Releases the memory of the body. Accepted messages reserve their own. */
  private void release() {
    memory.giveBack(held);
    held = 0;
  }

  private void drop(int length) {
    dropped += length;
    closeIfTooLong(request, dropped, bytesMax);
  }

  private static void closeIfTooLong(HttpServerRequest request, long dropped, long bytesMax) {
    if (dropped > DROPPED_FACTOR * bytesMax) {
      request.connection().close();
    }
  }
}
