package io.distric.qa.namespaces;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Passes the connections for a port of {@link #HOST} to the same port of 127.0.0.1, and records
 * their bytes. Thread-safe.
 */
final class RecordingRelay implements AutoCloseable {

  /** Only Linux has this loopback address without further set-up. */
  static final String HOST = "127.0.0.2";

  private final ServerSocket server;
  private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
  private final List<ByteArrayOutputStream> records = new CopyOnWriteArrayList<>();

  RecordingRelay(int port) throws IOException {
    server = new ServerSocket(port, 0, InetAddress.ofLiteral(HOST));
    Thread.startVirtualThread(this::accept);
  }

  /** Returns the bytes of each direction of each connection, as one character each. */
  List<String> recorded() {
    return records.stream().map(bytes -> bytes.toString(ISO_8859_1)).toList();
  }

  private void accept() {
    try {
      while (true) {
        join(server.accept());
      }
    } catch (IOException _) {
      // The test has closed the relay.
    }
  }

  private void join(Socket client) throws IOException {
    try {
      Socket node = new Socket(InetAddress.ofLiteral("127.0.0.1"), server.getLocalPort());
      sockets.addAll(List.of(client, node));
      Thread.startVirtualThread(() -> pass(client, node));
      Thread.startVirtualThread(() -> pass(node, client));
    } catch (IOException notStarted) {
      client.close();
    }
  }

  private void pass(Socket from, Socket to) {
    ByteArrayOutputStream record = new ByteArrayOutputStream();
    records.add(record);
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
        record.write(buffer, 0, length);
        to.getOutputStream().write(buffer, 0, length);
      }
    } catch (IOException _) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
