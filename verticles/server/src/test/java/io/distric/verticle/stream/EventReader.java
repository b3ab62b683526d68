package io.distric.verticle.stream;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Client for Server-Sent Events with a small buffer that reads only when it is asked to. */
public final class EventReader implements AutoCloseable {

  private static final int READ_TIMEOUT_MILLIS = 20_000;

  private final Socket socket = new Socket();
  private final BufferedReader lines;

  /** Id of the last event that was read completely. */
  String lastId = "";

  /**
   * An event.
   *
   * @param id its id; null: it has none
   * @param data its data
   */
  record Received(@Nullable String id, String data) {}

  public EventReader(int port, String query, String headers) throws IOException {
    socket.setReceiveBufferSize(4096);
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    String request =
        "GET /api/v1/stream%s HTTP/1.1\r\nHost: 127.0.0.1:%d\r\n".formatted(query, port)
            + "Connection: close\r\nAccept: text/event-stream\r\n"
            + headers
            + "\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
    lines =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8), 512);
  }

  /** Returns the next event, or null at the end of the stream. */
  @Nullable Received next() throws IOException {
    String id = null;
    String data = null;
    // Lines with the HTTP headers and the lengths of chunks have no meaning for events.
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.startsWith("id: ")) {
        id = line.substring(4);
      } else if (line.startsWith("data: ")) {
        data = line.substring(6);
      } else if (line.isEmpty() && data != null) {
        lastId = id == null ? lastId : id;
        return new Received(id, data);
      }
    }
    return null;
  }

  /** Returns everything until the end of the connection. */
  String readAll() {
    return lines.lines().collect(Collectors.joining("\n"));
  }

  /** Waits for comments, which keep the connection open. */
  void awaitHeartbeats(int count) throws IOException {
    for (int i = 0; i < count; ) {
      String line = lines.readLine();
      if (line == null) {
        throw new IOException("the stream ended after " + i + " heartbeats");
      }
      i += line.equals(":") ? 1 : 0;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
