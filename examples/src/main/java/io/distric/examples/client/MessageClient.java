package io.distric.examples.client;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends messages over TCP, as {@code docs/reference/tcp.md} describes, and gets their receipts. If
 * the connection is lost, create another client. With it, repeat all messages that have no receipt
 * yet, with the same ids. Thread-safe.
 */
public final class MessageClient implements AutoCloseable {

  private static final int HELLO = 1;
  private static final int MESSAGES = 2;
  private static final int PING = 3;
  private static final int OK = 200;

  /** Length of the first fields of a frame: its length, id, kind, and the length of its headers. */
  private static final int HEAD_BYTES = 12;

  /** Length of the first field. The length of a frame does not include it. */
  private static final int LENGTH_BYTES = 4;

  /** If the node sends nothing for this time, not even answers to pings, the connection is lost. */
  private static final int SILENCE_MILLIS_MAX = 20_000;

  private static final int PINGS_PER_SILENCE = 4;

  private final Socket socket;
  private final int silenceMillis;
  private final DataInputStream in;
  private final ReentrantLock writing = new ReentrantLock();
  private final AtomicInteger lastId = new AtomicInteger();
  private final Map<Integer, CompletableFuture<Answer>> waiting = new ConcurrentHashMap<>();
  private volatile boolean lost;

  /**
   * An answer of the node.
   *
   * @param status 202 if the message was accepted, 429 or 503 if it has to be sent again; other
   *     errors are final
   * @param body the receipt or the error, in JSON
   */
  public record Answer(int status, String body) {}

  /**
   * Connects to a node.
   *
   * @param key API key of the node; empty: the node needs none
   * @throws IOException if there is no connection, or if the key is wrong
   */
  public MessageClient(String host, int port, String key) throws IOException {
    this(host, port, key, SILENCE_MILLIS_MAX);
  }

  MessageClient(String host, int port, String key, int silenceMillis) throws IOException {
    this.silenceMillis = silenceMillis;
    socket = new Socket(host, port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(silenceMillis);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    Thread.ofVirtual().name("answers").start(this::readAnswers);
    Answer answer;
    try {
      answer = send(HELLO, key.isEmpty() ? "" : "x-api-key: " + key, "").join();
    } catch (CompletionException failure) {
      throw new IOException(
          host
              + ":"
              + port
              + " closed the connection or did not answer; use the port ports.tcp of a node",
          failure.getCause());
    }
    if (answer.status() != OK) {
      socket.close();
      throw new IOException(answer.body());
    }
    Thread.ofVirtual().name("pings").start(this::sendPings);
  }

  /**
   * Sends a message and does not wait for its answer.
   *
   * @param message a JSON object
   * @return completes when the node has stored the message safely, or refused it
   */
  public CompletableFuture<Answer> send(String message) throws IOException {
    return send(MESSAGES, "", message);
  }

  private CompletableFuture<Answer> send(int kind, String headers, String body) throws IOException {
    byte[] head = headers.getBytes(StandardCharsets.UTF_8);
    byte[] content = body.getBytes(StandardCharsets.UTF_8);
    int id = lastId.incrementAndGet();
    ByteBuffer frame =
        ByteBuffer.allocate(HEAD_BYTES + head.length + content.length)
            .putInt(HEAD_BYTES - LENGTH_BYTES + head.length + content.length)
            .putInt(id)
            .putShort((short) kind)
            .putShort((short) head.length)
            .put(head)
            .put(content);
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    waiting.put(id, answer);
    writing.lock();
    try {
      socket.getOutputStream().write(frame.array());
    } finally {
      writing.unlock();
    }
    // At its end, readAnswers completes only answers that are in the map. This one can be late.
    if (lost) {
      answer.completeExceptionally(new IOException("the connection is closed"));
    }
    return answer;
  }

  /** Without messages, only the answers to pings show that the node still runs. */
  private void sendPings() {
    try {
      while (!lost) {
        Thread.sleep(silenceMillis / PINGS_PER_SILENCE);
        var _ = send(PING, "", "");
      }
    } catch (IOException | InterruptedException ended) {
      // The connection is closed. readAnswers reports this to the callers.
    }
  }

  private void readAnswers() {
    try (socket) {
      while (true) {
        int length = in.readInt();
        int id = in.readInt();
        int status = in.readUnsignedShort();
        in.readUnsignedShort(); // nodes send no headers
        byte[] body = in.readNBytes(length - HEAD_BYTES + LENGTH_BYTES);
        Answer answer = new Answer(status, new String(body, StandardCharsets.UTF_8));
        CompletableFuture<Answer> sent = waiting.remove(id);
        if (sent == null) { // the id 0 means that the answer concerns the connection
          throw new IOException("the node closes the connection: " + answer);
        }
        sent.complete(answer);
      }
    } catch (IOException failure) {
      lost = true;
      waiting.values().forEach(answer -> answer.completeExceptionally(failure));
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
