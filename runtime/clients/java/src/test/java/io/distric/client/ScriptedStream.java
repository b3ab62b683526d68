package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** WebSocket server that gives each connection the next prepared script. */
final class ScriptedStream implements AutoCloseable {

  /** Part of the answer to the key of a client, see RFC 6455. */
  private static final String ACCEPT = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private static final Pattern KEY = Pattern.compile("(?i)sec-websocket-key: *(\\S+)");

  /** The behaviour of the server for one connection. */
  interface Script {
    void run(Peer peer) throws Exception;
  }

  /** The first frame of each connection. */
  final List<String> subscriptions = new CopyOnWriteArrayList<>();

  private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  ScriptedStream(Script... scripts) throws IOException {
    Thread.ofPlatform().name("scripted-stream").daemon().start(() -> serve(scripts));
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  private void serve(Script... scripts) {
    try (server) {
      for (Script script : scripts) {
        Socket socket = server.accept();
        sockets.add(socket);
        script.run(new Peer(socket));
      }
    } catch (Exception e) {
      if (!server.isClosed()) {
        throw new IllegalStateException(e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  /** One connection. Frames have less than 126 bytes. */
  final class Peer {
    private final Socket socket;
    private final DataInputStream in;

    private Peer(Socket socket) throws IOException {
      this.socket = socket;
      in = new DataInputStream(socket.getInputStream());
    }

    /** Accepts the WebSocket, and reads the subscription. */
    Peer accept() throws IOException, GeneralSecurityException {
      Matcher key = KEY.matcher(head());
      assertTrue(key.find());
      byte[] hash = MessageDigest.getInstance("SHA-1").digest(bytes(key.group(1) + ACCEPT));
      socket
          .getOutputStream()
          .write(
              bytes(
                  "HTTP/1.1 101 Switching Protocols\r\n"
                      + "Upgrade: websocket\r\n"
                      + "Connection: Upgrade\r\n"
                      + "Sec-WebSocket-Accept: "
                      + Base64.getEncoder().encodeToString(hash)
                      + "\r\n\r\n"));
      subscriptions.add(read());
      return this;
    }

    void refuse(int status, String body) throws IOException {
      head();
      socket
          .getOutputStream()
          .write(
              bytes(
                  "HTTP/1.1 %d No\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                      .formatted(status, body.length(), body.replace('\'', '"'))));
    }

    /** Sends text frames. Their single quotes become double quotes. */
    Peer send(String... frames) throws IOException {
      for (String frame : frames) {
        // In two fragments, as a node sends large frames.
        write(0x01, bytes(frame.substring(0, 1)));
        write(0x80, bytes(frame.substring(1).replace('\'', '"')));
      }
      return this;
    }

    Peer answerPings(int count) throws IOException {
      for (int i = 0; i < count; i++) {
        write(0x8a, bytes(read()));
      }
      return this;
    }

    void end(int code) throws IOException {
      write(0x88, ByteBuffer.allocate(2).putShort((short) code).array());
    }

    private String head() throws IOException {
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) in.readUnsignedByte());
      }
      return head.toString();
    }

    private String read() throws IOException {
      in.readByte();
      int length = in.readByte() & 0x7f;
      byte[] payload = new byte[length == 126 ? in.readUnsignedShort() : length];
      byte[] mask = in.readNBytes(4);
      for (int i = 0; i < payload.length; i++) {
        payload[i] = (byte) (in.readByte() ^ mask[i % 4]);
      }
      return new String(payload, StandardCharsets.UTF_8);
    }

    private void write(int head, byte[] payload) throws IOException {
      ByteBuffer frame = ByteBuffer.allocate(2 + payload.length);
      socket
          .getOutputStream()
          .write(frame.put((byte) head).put((byte) payload.length).put(payload).array());
    }

    private static byte[] bytes(String text) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
  }
}
