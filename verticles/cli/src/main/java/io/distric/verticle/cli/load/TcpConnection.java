package io.distric.verticle.cli.load;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A TCP connection with frames. Confined to its event loop. */
final class TcpConnection implements LoadConnection {

  private static final int HEAD_BYTES = 12;
  private static final int ID_AT = 4;
  private static final int STATUS_AT = 8;
  private static final int HEADERS_LENGTH_AT = 10;
  private static final int STATUS_MIN = 100;
  private static final int OK = 200;
  private static final int REFUSED_FROM = 400;

  private final NetSocket socket;
  private final LoadLoop loop;
  private final List<Buffer> requests;
  private final Sender sender;
  private final Promise<TcpConnection> identified = Promise.promise();

  /** Times of requests, by their id. */
  private SendTime[] times = new SendTime[2];

  private final ArrayDeque<Integer> freeIds = new ArrayDeque<>();
  private int lastId;
  private @Nullable Buffer partial;

  TcpConnection(NetSocket socket, LoadLoop loop, List<Buffer> requests, Sender sender) {
    this.sender = sender;
    this.socket = socket;
    this.loop = loop;
    this.requests = requests;
    socket.handler(this::read);
    socket.exceptionHandler(cause -> socket.close());
    socket.closeHandler(
        closed -> {
          identified.tryFail(
              new IOException(
                  "the node closed the connection; check that --url has the port ports.tcp of the"
                      + " node, and that http.connectionsMax allows this number of connections"));
          if (identified.future().succeeded()) {
            loop.lost(this);
          }
        });
  }

  /** Sends the first frame. Completes when the node accepts the client. */
  Future<TcpConnection> identify(Buffer hello) {
    socket.write(hello);
    return identified.future();
  }

  @Override
  public void send(long number, SendTime time) {
    int id = freeIds.isEmpty() ? ++lastId : freeIds.pop();
    if (id == times.length) {
      times = Arrays.copyOf(times, 2 * id);
    }
    times[id] = time;
    socket.write(requests.get((int) (number % requests.size())).copy().setInt(ID_AT, id));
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
    int end = frameEnd(bytes, at);
    while (end > 0) {
      answered(bytes, at, end);
      at = end;
      end = frameEnd(bytes, at);
    }
    partial =
        at == bytes.length ? null : Buffer.buffer(Arrays.copyOfRange(bytes, at, bytes.length));
  }

  private void answered(byte[] bytes, int at, int end) {
    int sent = number(bytes, at + STATUS_AT, 2);
    // An echo server returns the request, which has its kind in place of a status.
    int status = sent < STATUS_MIN ? OK : sent;
    int id = number(bytes, at + ID_AT, 4);
    if (id > 0) {
      freeIds.push(id);
      loop.answered(this, status, loop.refused(bytes, at, end), times[id]);
      return;
    }
    // The first frame has the id 0.
    int body = Math.min(end, at + HEAD_BYTES + number(bytes, at + HEADERS_LENGTH_AT, 2));
    Buffer frame = Buffer.buffer(bytes);
    if (status >= REFUSED_FROM) {
      identified.tryFail(new IOException(frame.getString(body, end)));
    } else if (isConfirmed(frame.getString(at + HEAD_BYTES, body))) {
      identified.tryComplete(this);
    } else {
      identified.tryFail(sender.notConfirmed());
    }
  }

  private boolean isConfirmed(String headers) {
    String expected = Sender.NAMESPACE + ": " + sender.namespace();
    return !sender.needsConfirmation() || headers.lines().anyMatch(expected::equalsIgnoreCase);
  }

  /** Returns the end of a frame, or -1 if it is not complete. */
  private static int frameEnd(byte[] bytes, int at) {
    if (at + HEAD_BYTES > bytes.length) {
      return -1;
    }
    // The length counts from the id.
    int end = at + ID_AT + number(bytes, at, 4);
    return end <= bytes.length ? end : -1;
  }

  private static int number(byte[] bytes, int at, int size) {
    int value = 0;
    for (int i = at; i < at + size; i++) {
      value = value << 8 | bytes[i] & 0xff;
    }
    return value;
  }
}
