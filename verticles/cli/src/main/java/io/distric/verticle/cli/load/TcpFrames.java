package io.distric.verticle.cli.load;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;

/**
 * Frames over TCP, as {@code docs/reference/tcp.md} describes them.
 *
 * @param sender names the key and the namespace
 * @param hello first frame of each connection
 * @param requests frames with messages, whose id is still 0
 */
record TcpFrames(Sender sender, Buffer hello, List<Buffer> requests) implements LoadProtocol {

  private static final int HELLO = 1;
  private static final int MESSAGES = 2;

  /** Bytes of the head that the length of a frame includes: all except for the length itself. */
  private static final int HEAD_BYTES_COUNTED = 8;

  /** Encodes requests. */
  static TcpFrames of(LoadRequests requests, Sender sender) {
    StringJoiner headers = new StringJoiner("\n");
    sender.headers().forEach((name, value) -> headers.add(name + ": " + value));
    String type = requests.batch() > 1 ? "content-type: application/x-ndjson" : "";
    return new TcpFrames(
        sender,
        frame(HELLO, headers.toString(), ""),
        requests.bodies().stream().map(body -> frame(MESSAGES, type, body)).toList());
  }

  private static Buffer frame(int kind, String headers, String body) {
    byte[] content = (headers + body).getBytes(StandardCharsets.UTF_8);
    return Buffer.buffer()
        .appendInt(HEAD_BYTES_COUNTED + content.length)
        .appendInt(0)
        .appendUnsignedShort(kind)
        .appendUnsignedShort(headers.length())
        .appendBytes(content);
  }

  @Override
  public Future<? extends LoadConnection> connect(LoadLoop loop, URI target) {
    return loop.open(target)
        .compose(socket -> new TcpConnection(socket, loop, requests, sender).identify(hello));
  }
}
