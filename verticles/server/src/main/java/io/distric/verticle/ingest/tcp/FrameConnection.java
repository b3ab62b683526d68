package io.distric.verticle.ingest.tcp;

import io.distric.access.Client;
import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.http.InputEnd;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.NamespaceHeader;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.CollectedReplies;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.MessageBody;
import io.distric.verticle.ingest.batch.Origin;
import io.distric.verticle.ingest.batch.PendingTable;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import org.jspecify.annotations.Nullable;

/**
 * A client that sends messages in frames over TCP. Stops reading while too many of its messages
 * wait for their reply, while the client does not read the replies, or after refusals in an
 * overload. Confined to the event loop of the connection.
 */
final class FrameConnection implements FrameReader.Receiver {

  /** Id of answers that concern the whole connection. */
  private static final int WHOLE_CONNECTION = 0;

  /** Initial size of the buffer for answers, which is enough for a usual receipt. */
  private static final int ANSWER_BYTES = 256;

  private final NetSocket socket;
  private final FramePort port;
  private final FrameReader reader;
  private final @Nullable String sender;
  private final InputEnd input = new InputEnd(this::closeIfAnswered);
  private String namespace = NamespaceInfo.DEFAULT;
  private IngestParts parts;
  private @Nullable String authorization;
  private @Nullable String apiKey;
  private Buffer answers = Buffer.buffer(ANSWER_BYTES);

  /** Bytes that have arrived, and wait until the connection is not full. */
  private @Nullable Buffer unread;

  /** The client of the last message that was accepted. */
  private String clientName = "";

  private long waitingBytes;
  private long activeAt = System.nanoTime();
  private boolean paused;
  private boolean delayed;

  /** Whether the connection was closed, or will be after an error. */
  private boolean ended;

  FrameConnection(NetSocket socket, FramePort port, IngestParts parts) {
    this.socket = socket;
    this.port = port;
    this.parts = parts;
    this.reader = new FrameReader(this, parts.pending().memory());
    this.sender = socket.remoteAddress() == null ? null : socket.remoteAddress().hostAddress();
  }

  void open() {
    // A client that needs no key, or has a certificate, can send messages without HELLO.
    var _ = admit(null);
    input.watch(socket);
    socket.handler(this::read);
    socket.drainHandler(
        drained -> {
          activeAt = System.nanoTime();
          resume();
        });
    socket.exceptionHandler(broken -> socket.close());
    socket.closeHandler(
        closed -> {
          ended = true;
          reader.close();
          port.closed(this);
        });
  }

  /** Returns true if a message waits for its reply. */
  boolean isWaiting() {
    return waitingBytes > 0;
  }

  /** Closes the connection if the client has sent nothing for a time and waits for no reply. */
  void closeIfIdle(long nanosMax) {
    if (!ended && waitingBytes == 0 && System.nanoTime() - activeAt > nanosMax) {
      fail(
          WHOLE_CONNECTION,
          ProblemCode.MALFORMED_REQUEST.problem(
              reader.isWithinFrame()
                  ? "the rest of a frame did not arrive within http.idleTimeout"
                  : "no frame arrived within http.idleTimeout"));
    }
  }

  /** Sends the answers that were written in this turn of the event loop. */
  void flush() {
    Buffer written = answers;
    answers = Buffer.buffer(ANSWER_BYTES);
    activeAt = System.nanoTime();
    // Fails if the client has disconnected, which the close handler notices too.
    var _ = socket.write(written);
    resume();
    pauseIfFull();
    closeIfAnswered();
  }

  /** Closes the connection when the client has closed its side, and has all its answers. */
  private void closeIfAnswered() {
    if (ended || !input.isReached() || waitingBytes > 0 || answers.length() > 0) {
      return;
    }
    if (reader.isWithinFrame()) {
      fail(
          WHOLE_CONNECTION,
          ProblemCode.MALFORMED_REQUEST.problem(
              "the connection was closed within a frame, which was not processed; send it again"));
    } else {
      ended = true;
      socket.close();
    }
  }

  private void read(Buffer chunk) {
    activeAt = System.nanoTime();
    int used = reader.read(chunk);
    input.read(used);
    unread = used == chunk.length() ? null : chunk.slice(used, chunk.length());
    pauseIfFull();
    closeIfAnswered();
  }

  private void pauseIfFull() {
    if (!paused && (unread != null || isFull())) {
      paused = true;
      socket.pause();
    }
  }

  @Override
  public boolean isFull() {
    return delayed
        || (waitingBytes > 0 && parts.limits().areNear(clientName))
        || waitingBytes >= port.waitingBytesMax(parts)
        || socket.writeQueueFull();
  }

  private void resume() {
    if (unread != null) {
      read(unread);
    }
    if (paused && unread == null && !isFull()) {
      paused = false;
      socket.resume();
    }
  }

  private void endDelay() {
    delayed = false;
    resume();
  }

  @Override
  public void received(Frame frame) {
    try {
      MultiMap headers = frame.parseHeaders();
      switch (frame.kind()) {
        case Frame.HELLO -> identify(frame.id(), headers);
        case Frame.MESSAGES -> take(frame, headers);
        case Frame.PING -> port.answers().ok(answer(), frame.id());
        default ->
            throw new Refused(
                ProblemCode.MALFORMED_REQUEST.problem(
                    "unknown kind of frame " + frame.kind() + "; messages have the kind 2"));
      }
    } catch (Refused e) {
      refused(frame.id(), e.problem());
      delayed = port.delay(parts, this::endDelay);
    }
  }

  private void identify(int id, MultiMap headers) {
    authorization = headers.get("authorization");
    apiKey = headers.get("x-api-key");
    String chosen = NamespaceHeader.of(headers);
    Problem refusal = admit(chosen);
    if (refusal != null) {
      fail(id, refusal);
    } else if (chosen == null) {
      port.answers().ok(answer(), id);
    } else {
      port.answers().okIn(answer(), id, namespace);
    }
  }

  /**
   * Enters the namespace of the client. Returns why it may not send messages, or null.
   *
   * @param chosen the namespace that the client has named, or null
   */
  private @Nullable Problem admit(@Nullable String chosen) {
    try {
      String selected = port.select(authorization, apiKey, socket, chosen);
      parts = port.partsOf(selected);
      namespace = selected;
    } catch (Refused e) {
      return e.problem();
    }
    reader.use(parts.pending().memory());
    Client client = client();
    Problem refusal =
        client == null
            ? parts.gate().unauthorized(authorization, apiKey)
            : parts.gate().refusal(client);
    if (refusal == null) {
      reader.allow(port.bodyBytesMax());
    }
    return refusal;
  }

  /** Returns the client, or null if its key is missing or wrong, or has expired in the meantime. */
  private @Nullable Client client() {
    return parts.gate().identify(authorization, apiKey, socket::sslSession);
  }

  private void take(Frame frame, MultiMap headers) throws Refused {
    int id = frame.id();
    // The namespace can have moved, or opened again.
    parts = port.partsOf(namespace);
    reader.use(parts.pending().memory());
    KeyGate gate = parts.gate();
    Client client = gate.requireSender(gate.admit(client(), NamespaceHeader.of(headers)));
    MessageBody body = port.read(parts, client, frame.body(), headers);
    long bytes = PendingTable.OVERHEAD * body.size() + frame.body().length;
    clientName = client.name();
    waitingBytes += bytes;
    PendingTable.Answer answer =
        body.items() == null
            ? (item, reply) -> {
              port.answers().reply(answer(), id, reply);
              answered(bytes);
            }
            : new CollectedReplies(
                body.size(),
                replies -> {
                  port.answers().replies(answer(), id, replies, body.lines());
                  answered(bytes);
                });
    body.send(parts.batcher(), answer, new Origin(client, sender, InboundMessage.numberOf(this)));
  }

  /** Reading continues in {@link #flush}. */
  private void answered(long bytes) {
    waitingBytes -= bytes;
  }

  /** Returns the buffer for an answer. The end of the turn sends it. */
  private Buffer answer() {
    if (answers.length() == 0) {
      port.flushSoon(this);
    }
    return answers;
  }

  @Override
  public void refused(int id, Problem problem) {
    // A client without a valid key gets only this error, and is disconnected.
    Problem refusal = parts.gate().refusal(client());
    if (refusal == null) {
      port.answers().reply(answer(), id, problem);
    } else {
      fail(id, refusal);
    }
  }

  @Override
  public void overloaded(int id) {
    refused(id, parts.limits().noMemory(clientName));
  }

  @Override
  public void broken(Problem problem) {
    fail(WHOLE_CONNECTION, problem);
  }

  /** Sends an error and closes the connection. */
  private void fail(int id, Problem problem) {
    if (!ended) {
      ended = true;
      port.answers().reply(answer(), id, problem);
      reader.close();
      port.closeSoon(socket);
    }
  }
}
