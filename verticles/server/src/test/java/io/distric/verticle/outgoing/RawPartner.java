package io.distric.verticle.outgoing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.task.http.HttpTasks;
import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Request;
import io.distric.task.http.HttpTransport.Response;
import io.distric.task.http.HttpTransport.Route;
import io.distric.task.http.HttpTransport.Tls;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** A transport, and a server on the loopback address whose bytes the test writes itself. */
final class RawPartner implements AutoCloseable {

  static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int SETTINGS = 4;
  static final int PING = 6;
  static final int GOAWAY = 7;

  /** Flags of frames. The first one also acknowledges a PING. */
  static final int END_STREAM = 1;

  static final int END_HEADERS = 4;

  private static final int WAIT_MILLIS = 30_000;

  private final VertxTransport transport = new VertxTransport(HttpTasks.VERTX);
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
  private final List<Socket> sockets = new ArrayList<>();
  private final @Nullable Tls tls;

  /** Creates a partner that offers HTTP/2 if it has a certificate. */
  RawPartner(@Nullable SSLContext certificate) throws IOException {
    server.setSoTimeout(WAIT_MILLIS);
    tls = certificate == null ? null : new Tls(certificate, "127.0.0.1", true);
  }

  Route route() {
    return new Route("127.0.0.1", (InetSocketAddress) server.getLocalSocketAddress(), tls, null);
  }

  CompletableFuture<Response> send(String method) {
    return send(route(), method, Duration.ofMillis(WAIT_MILLIS));
  }

  CompletableFuture<Response> send(Route route, String method, Duration timeout) {
    return transport.send(
        CompletableFuture.completedFuture(route),
        new Request(method, "/", Map.of(), new byte[0], timeout, 100, _ -> false));
  }

  /** Awaits a connection, and leaves its handshake to the test. */
  Peer accept() throws IOException {
    Socket socket = server.accept();
    sockets.add(socket);
    socket.setSoTimeout(WAIT_MILLIS);
    socket.setTcpNoDelay(true);
    return new Peer(socket);
  }

  SSLSocket acceptTls(String protocol) throws IOException {
    SSLSocket socket =
        (SSLSocket) tls.context().getSocketFactory().createSocket(accept().socket, null, false);
    socket.setHandshakeApplicationProtocolSelector((_, _) -> protocol);
    return socket;
  }

  Peer acceptHttp2() throws IOException {
    SSLSocket socket = acceptTls("h2");
    Peer peer = new Peer(socket);
    socket.getInputStream().skipNBytes(24);
    peer.frame(SETTINGS, 0, 0, "");
    return peer;
  }

  void stopListening() throws IOException {
    server.close();
  }

  static String body(CompletableFuture<Response> response) throws Exception {
    return new String(response.get().body(), ISO_8859_1);
  }

  static Failure failure(CompletableFuture<Response> response) {
    Throwable cause = assertThrows(ExecutionException.class, response::get).getCause();
    return assertInstanceOf(Failure.class, cause);
  }

  @Override
  public void close() throws IOException {
    transport.close();
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  record Frame(int type, int stream, String payload) {}

  /** The server's end of a connection. */
  record Peer(Socket socket) {

    /** Reads an HTTP/1 request without a body, and writes the answer. */
    Peer answer(String bytes) throws IOException {
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) new DataInputStream(socket.getInputStream()).readUnsignedByte());
      }
      return write(bytes);
    }

    Peer write(String bytes) throws IOException {
      socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
      return this;
    }

    void assertClosed() throws IOException {
      assertEquals(-1, socket.getInputStream().read());
    }

    void reset() throws IOException {
      socket.setSoLinger(true, 0);
      socket.close();
    }

    /** Returns the next request or PING of HTTP/2. */
    Frame next() throws IOException {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      while (true) {
        int lengthAndType = in.readInt();
        in.skipNBytes(1);
        int stream = in.readInt();
        String payload = new String(in.readNBytes(lengthAndType >>> 8), ISO_8859_1);
        int type = lengthAndType & 0xff;
        if (type == HEADERS || type == PING) {
          return new Frame(type, stream, payload);
        }
      }
    }

    /** Returns the stream of the next request, and answers each PING before it. */
    int nextStream() throws IOException {
      Frame frame = next();
      for (; frame.type == PING; frame = next()) {
        frame(PING, END_STREAM, 0, frame.payload);
      }
      return frame.stream;
    }

    /** Writes a HEADERS frame with names and values of less than 127 bytes. */
    void headers(int stream, int flags, String... namesAndValues) throws IOException {
      StringBuilder block = new StringBuilder();
      for (int i = 0; i < namesAndValues.length; i++) {
        block.append(i % 2 == 0 ? "\0" : "").append((char) namesAndValues[i].length());
        block.append(namesAndValues[i]);
      }
      frame(HEADERS, END_HEADERS | flags, stream, block.toString());
    }

    void frame(int type, int flags, int stream, String payload) throws IOException {
      ByteBuffer head = ByteBuffer.allocate(9).putInt(payload.length() << 8 | type);
      write(new String(head.put((byte) flags).putInt(stream).array(), ISO_8859_1) + payload);
    }
  }
}
