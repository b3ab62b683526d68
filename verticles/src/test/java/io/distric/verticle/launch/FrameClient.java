package io.distric.verticle.launch;

import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;

/** Sends frames over TCP to a node, with errors if a test wants them. */
final class FrameClient implements AutoCloseable {

  static final int HELLO = 1;
  static final int MESSAGES = 2;
  static final int PING = 3;

  private static final int HEAD_BYTES = 12;
  private static final int DEADLINE_MILLIS = 60_000;

  private final Socket socket;
  private final DataInputStream in;

  FrameClient(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(DEADLINE_MILLIS);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** An answer of the node. */
  record Answer(int id, int status, String body) {
    JsonObject json() {
      return new JsonObject(body);
    }
  }

  /** Connects to a node without identifying the client. */
  static FrameClient connect(Node node) throws IOException {
    return new FrameClient(new Socket(InetAddress.getLoopbackAddress(), port(node)));
  }

  /** Connects to a node that needs no key. */
  static FrameClient open(Node node) throws IOException {
    FrameClient client = connect(node);
    client.send(1, HELLO, "", "");
    client.read();
    return client;
  }

  static int port(Node node) throws IOException {
    String file = Files.readString(node.data().resolve("node.json"));
    String listen = new JsonObject(file).getJsonObject("listen").getString("tcp");
    return Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1));
  }

  static byte[] frame(int id, int kind, String headers, String body) {
    return frame(id, kind, headers, body.getBytes(StandardCharsets.UTF_8));
  }

  static byte[] frame(int id, int kind, String headers, byte[] content) {
    byte[] head = headers.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(HEAD_BYTES + head.length + content.length)
        .putInt(HEAD_BYTES - 4 + head.length + content.length)
        .putInt(id)
        .putShort((short) kind)
        .putShort((short) head.length)
        .put(head)
        .put(content)
        .array();
  }

  void send(int id, int kind, String headers, String body) throws IOException {
    write(frame(id, kind, headers, body));
  }

  void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Closes the side of the client. */
  void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  /** Sends a message and returns its answer. */
  Answer message(String body) throws IOException {
    return message("", body);
  }

  Answer message(String headers, String body) throws IOException {
    send(7, MESSAGES, headers, body);
    return read();
  }

  /** Reads the next answer. Throws {@link java.io.EOFException} if the node has disconnected. */
  Answer read() throws IOException {
    int length = in.readInt();
    int id = in.readInt();
    int status = in.readUnsignedShort();
    int headers = in.readUnsignedShort();
    if (headers != 0) {
      throw new IOException("the answer has headers");
    }
    return new Answer(
        id, status, new String(in.readNBytes(length - HEAD_BYTES + 4), StandardCharsets.UTF_8));
  }

  /** Reads a number of answers. */
  Map<Integer, Answer> read(int count) throws IOException {
    Map<Integer, Answer> answers = new HashMap<>();
    for (int i = 0; i < count; i++) {
      Answer answer = read();
      answers.put(answer.id(), answer);
    }
    return answers;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
