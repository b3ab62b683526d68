package io.distric.verticle.stream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;

/** WebSocket client with a small buffer that does not read by itself. */
public final class RawStream implements AutoCloseable {

  private static final int TEXT = 0x81;
  private static final int CLOSE = 0x88;
  private static final int READ_TIMEOUT_MILLIS = 20_000;

  private final Socket socket = new Socket();
  private final String handshake;

  /** Connects. Adds headers, each with a line break, to the handshake. */
  public RawStream(int port, String headers) throws IOException {
    socket.setReceiveBufferSize(4096);
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    String request =
        "GET /api/v1/stream HTTP/1.1\r\nHost: 127.0.0.1:"
            + port
            + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
            + headers
            + "\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
    StringBuilder answer = new StringBuilder();
    while (answer.indexOf("\r\n\r\n") < 0) {
      answer.append((char) socket.getInputStream().read());
    }
    handshake = answer.toString();
  }

  /** Returns the response to the handshake. */
  public String handshake() {
    return handshake;
  }

  /** Sends a text frame. */
  public void send(String text) throws IOException {
    send(TEXT, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Sends a Close frame with status 1000. */
  public void sendClose() throws IOException {
    send(CLOSE, new byte[] {3, (byte) 232});
  }

  /** Reads until the server ends the connection. */
  public void awaitEnd() throws IOException {
    InputStream in = socket.getInputStream();
    byte[] bytes = new byte[1 << 16];
    try {
      while (in.read(bytes) >= 0) {
        // Ignores the data.
      }
    } catch (SocketException reset) {
      // The connection ended.
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  private void send(int kind, byte[] payload) throws IOException {
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    frame.write(kind);
    frame.write(0x80 | payload.length);
    // A mask of zeros does not change the payload.
    frame.write(new byte[4]);
    frame.write(payload);
    socket.getOutputStream().write(frame.toByteArray());
  }
}
