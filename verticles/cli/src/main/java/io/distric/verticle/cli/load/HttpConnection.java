package io.distric.verticle.cli.load;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 connection of a load test. Parses only the status of a response, and the parts that
 * are needed to find its end. Confined to its event loop.
 */
final class HttpConnection implements LoadConnection {

  private static final int STATUS_AT = 9;
  private static final byte[] CONTENT_LENGTH = {
    'c', 'o', 'n', 't', 'e', 'n', 't', '-', 'l', 'e', 'n', 'g', 't', 'h', ':'
  };

  private final NetSocket socket;
  private final LoadLoop loop;
  private final List<Buffer> requests;

  /** Times of the requests that have no response yet. Responses arrive in the same order. */
  private final ArrayDeque<SendTime> times = new ArrayDeque<>();

  private @Nullable Buffer partial;

  HttpConnection(NetSocket socket, LoadLoop loop, List<Buffer> requests) {
    this.socket = socket;
    this.loop = loop;
    this.requests = requests;
    socket.handler(this::read);
    socket.exceptionHandler(cause -> socket.close());
    socket.closeHandler(closed -> loop.lost(this));
  }

  @Override
  public void send(long number, SendTime time) {
    times.add(time);
    socket.write(requests.get((int) (number % requests.size())));
  }

  @Override
  public void close() {
    socket.closeHandler(closed -> {});
    socket.close();
  }

  private void read(Buffer arrived) {
    Buffer before = partial;
    byte[] bytes = (before == null ? arrived : before.appendBuffer(arrived)).getBytes();
    int at = 0;
    int end = responseEnd(bytes, at);
    while (end > 0) {
      int status = number(bytes, at + STATUS_AT);
      loop.answered(this, status, loop.refused(bytes, at, end), times.remove());
      at = end;
      end = responseEnd(bytes, at);
    }
    partial =
        at == bytes.length ? null : Buffer.buffer(Arrays.copyOfRange(bytes, at, bytes.length));
  }

  /** Returns the end of a response, or -1 if it is not complete. */
  private static int responseEnd(byte[] bytes, int from) {
    int head = headEnd(bytes, from);
    int end = head < 0 ? -1 : head + bodyLength(bytes, from, head);
    return end <= bytes.length ? end : -1;
  }

  private static int headEnd(byte[] bytes, int from) {
    for (int i = from + STATUS_AT; i + 3 < bytes.length; i++) {
      // The byte after \r is always \n.
      if (bytes[i] == '\r' && bytes[i + 2] == '\r' && bytes[i + 3] == '\n') {
        return i + 4;
      }
    }
    return -1;
  }

  private static int bodyLength(byte[] bytes, int from, int head) {
    for (int i = from + STATUS_AT; i + CONTENT_LENGTH.length < head; i++) {
      if (bytes[i] == '\n' && isContentLength(bytes, i + 1)) {
        return number(bytes, i + 1 + CONTENT_LENGTH.length);
      }
    }
    return 0;
  }

  /** Returns whether the header at a position is {@code Content-Length}. */
  private static boolean isContentLength(byte[] bytes, int at) {
    for (int i = 0; i < CONTENT_LENGTH.length; i++) {
      // This bit makes letters lower case.
      if ((bytes[at + i] | 0x20) != (CONTENT_LENGTH[i] | 0x20)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the number at a position, after optional spaces. */
  private static int number(byte[] bytes, int at) {
    int i = at;
    while (bytes[i] == ' ') {
      i++;
    }
    int value = 0;
    while (bytes[i] >= '0' && bytes[i] <= '9') {
      value = value * 10 + bytes[i] - '0';
      i++;
    }
    return value;
  }
}
