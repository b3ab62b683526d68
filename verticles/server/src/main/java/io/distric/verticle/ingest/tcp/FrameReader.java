package io.distric.verticle.ingest.tcp;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.codec.GrowingBytes;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.refusal.LargeMessages;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Divides the bytes of a TCP connection into frames. Skips frames that are too long. Confined to
 * the event loop of the connection.
 */
final class FrameReader {

  /**
   * Length of the fixed fields at the beginning of a frame: its length, id and kind, and the length
   * of its headers.
   */
  static final int HEAD_BYTES = 12;

  /** Part of the fixed fields that the length of a frame includes. */
  static final int HEAD_BYTES_COUNTED = 8;

  /** Maximum length of the headers of a frame. */
  static final int HEADERS_BYTES_MAX = 4 << 10;

  /** A frame that is longer than the limit by this factor ends the connection. */
  private static final int SKIPPED_FACTOR = 16;

  private static final int UNSIGNED_SHORT = 0xffff;
  private static final byte[] NO_HEADERS = {};
  private static final GrowingBytes NO_BODY = new GrowingBytes(0);

  private final Receiver receiver;
  private MemoryBudget memory;
  private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
  private long bodyBytesMax;
  private byte[] headers = NO_HEADERS;
  private int headersSize;
  private GrowingBytes body = NO_BODY;
  private int bodyLength;
  private long held;

  /** Number of bytes to skip, because they belong to a refused frame. */
  private long toSkip;

  private boolean closed;

  /**
   * Creates a reader that accepts only frames without a body.
   *
   * @param memory limits the memory for the frames that a server is receiving
   */
  FrameReader(Receiver receiver, MemoryBudget memory) {
    this.receiver = receiver;
    this.memory = memory;
  }

  /** Receives the frames of a connection. */
  interface Receiver {
    /** Receives a complete frame. */
    void received(Frame frame);

    /** A frame exceeds a limit. The reader skips it. */
    void refused(int id, Problem problem);

    /** There is no memory for a frame. The reader skips it. */
    void overloaded(int id);

    /** The bytes are not a frame. The reader ignores all further ones. */
    void broken(Problem problem);

    /** Returns whether the next frame has to wait. */
    default boolean isFull() {
      return false;
    }
  }

  /** Sets the maximum length of a body. */
  void allow(long bytesMax) {
    bodyBytesMax = bytesMax;
  }

  /** Takes the memory for the next frames from another budget. Call it between two frames. */
  void use(MemoryBudget other) {
    memory = other;
  }

  /** Returns true if a part of a frame has arrived. */
  boolean isWithinFrame() {
    return head.position() > 0;
  }

  /** Ignores all further bytes. */
  void close() {
    closed = true;
    release();
    body = NO_BODY;
  }

  /** Reads frames until the receiver is full. Returns the number of bytes that were used. */
  int read(Buffer chunk) {
    int at = 0;
    while (at < chunk.length() && !closed) {
      if (!isWithinFrame() && receiver.isFull()) {
        return at;
      }
      at += readPart(chunk, at);
    }
    return chunk.length();
  }

  /** Reads bytes of one part of a frame. Returns their number. */
  private int readPart(Buffer chunk, int at) {
    int available = chunk.length() - at;
    if (toSkip > 0) {
      int count = (int) Math.min(toSkip, available);
      toSkip -= count;
      return count;
    }
    if (head.hasRemaining()) {
      int count = Math.min(head.remaining(), available);
      chunk.getBytes(at, at + count, head.array(), head.position());
      head.position(head.position() + count);
      if (!head.hasRemaining()) {
        begin();
      }
      return count;
    }
    if (headersSize < headers.length) {
      int count = Math.min(headers.length - headersSize, available);
      chunk.getBytes(at, at + count, headers, headersSize);
      headersSize += count;
      completeIfRead();
      return count;
    }
    return readBody(chunk, at, Math.min(bodyLength - body.size(), available));
  }

  private void begin() {
    long length = Integer.toUnsignedLong(head.getInt(0));
    int id = head.getInt(4);
    int headersLength = head.getShort(10) & UNSIGNED_SHORT;
    long size = length - HEAD_BYTES_COUNTED - headersLength;
    if (size < 0 || size > Math.max(bodyBytesMax, HEADERS_BYTES_MAX) * SKIPPED_FACTOR) {
      close();
      receiver.broken(
          ProblemCode.MALFORMED_REQUEST.problem(
              "the bytes %s do not begin a frame; docs/reference/tcp.md describes the format"
                  .formatted(HexFormat.ofDelimiter(" ").formatHex(head.array()))));
    } else if (headersLength > HEADERS_BYTES_MAX) {
      skip();
      receiver.refused(
          id,
          ProblemCode.HEADERS_TOO_LARGE.problem(
              "the headers have %d bytes, but at most %d are allowed"
                  .formatted(headersLength, HEADERS_BYTES_MAX)));
    } else if (size > bodyBytesMax) {
      skip();
      receiver.refused(
          id,
          LargeMessages.problem(
              ProblemCode.BODY_TOO_LARGE,
              "the body has " + size + " bytes, but at most " + bodyBytesMax + " are allowed"));
    } else {
      headers = new byte[headersLength];
      headersSize = 0;
      bodyLength = (int) size;
      body = new GrowingBytes(bodyLength);
      completeIfRead();
    }
  }

  private int readBody(Buffer chunk, int at, int count) {
    int room = body.roomTakenFor(count);
    if (room > 0 && !memory.takeMore(room, held)) {
      int id = head.getInt(4);
      skip();
      receiver.overloaded(id);
      return 0;
    }
    held += room;
    chunk.getBytes(at, at + count, body.roomFor(count), body.size());
    body.added(count);
    completeIfRead();
    return count;
  }

  private void completeIfRead() {
    if (headersSize == headers.length && body.size() == bodyLength) {
      Frame frame =
          new Frame(
              head.getInt(4),
              head.getShort(8) & UNSIGNED_SHORT,
              new String(headers, StandardCharsets.UTF_8),
              body.array());
      end();
      receiver.received(frame);
    }
  }

  /** Skips the rest of a frame. */
  private void skip() {
    toSkip =
        Integer.toUnsignedLong(head.getInt(0)) - HEAD_BYTES_COUNTED - headersSize - body.size();
    end();
  }

  private void end() {
    head.clear();
    headersSize = 0;
    headers = NO_HEADERS;
    body = NO_BODY;
    release();
  }

  /** Releases the memory of the body. Accepted messages reserve their own. */
  private void release() {
    memory.giveBack(held);
    held = 0;
  }
}
