package io.distric.verticle.ingest.websocket;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemJson;
import io.distric.codec.JsonText;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.CollectedReplies;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.MessageBody;
import io.distric.verticle.ingest.batch.Origin;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.batch.ResultWait;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import io.distric.verticle.ingest.http.MessageResource;
import io.distric.verticle.ingest.http.ReceiptResponses;
import io.distric.verticle.ingest.http.ResultsAnswer;
import io.distric.verticle.ingest.http.WaitOption;
import io.distric.verticle.vertx.ServerShutdown;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket on which a client sends messages. Each frame is handled like the body of a POST
 * request, and gets one answer. The answers have the order of the frames. Confined to its event
 * loop.
 */
final class MessageSocket {

  /** Stops reading when so many frames have no answer. */
  private static final int FRAMES_MAX = 1024;

  private static final int GOING_AWAY = 1001;
  private static final int POLICY_VIOLATION = 1008;
  private static final int TOO_BIG = 1009;
  private static final int TRY_AGAIN_LATER = 1013;
  private static final Buffer PING = Buffer.buffer("distric");

  private final Vertx vertx;
  private final ServerWebSocket socket;
  private final Sender client;
  private final IngestParts parts;
  private final int bytesMax;
  private final FrameMemory memory;
  private final OrderedAnswers answers = new OrderedAnswers(this::send);

  /** Answers that wait for the results of workflows. */
  private final Set<ResultsAnswer> results = new HashSet<>();

  private Buffer message = Buffer.buffer();
  private long pingTimer = -1;
  private boolean paused;

  /** Whether the node shuts down. The received frames still get their answers. */
  private boolean closing;

  /** Whether this node closes the WebSocket. Frames can still arrive, and are ignored. */
  private boolean closed;

  /**
   * The client of a WebSocket.
   *
   * @param identity its name and roles
   * @param address its IP address, or null if it is unknown
   * @param headers describe all its messages
   * @param contentType content type of its frames; null: JSON or MessagePack
   * @param option whether it waits for results
   * @param refusal returns why the client must not send messages; null: it may. Called for each
   *     message, because a key can expire
   */
  record Sender(
      Client identity,
      @Nullable String address,
      MessageHeaders headers,
      @Nullable String contentType,
      WaitOption option,
      Supplier<@Nullable Problem> refusal) {}

  MessageSocket(
      Vertx vertx, ServerWebSocket socket, Sender client, IngestParts parts, int bytesMax) {
    this.vertx = vertx;
    this.socket = socket;
    this.client = client;
    this.parts = parts;
    this.bytesMax = bytesMax;
    this.memory = new FrameMemory(parts.pending().memory(), this);
  }

  void open(ChannelPipeline pipeline, long pingMillis) {
    memory.install(pipeline, bytesMax);
    socket.frameHandler(this::onFrame);
    socket.drainHandler(drained -> readOrPause());
    socket.exceptionHandler(broken -> socket.close());
    ServerShutdown.watch(pipeline, this::shutDown);
    socket.closeHandler(ignored -> onClosed());
    pingTimer = vertx.setPeriodic(pingMillis, timer -> ping());
  }

  private void onFrame(WebSocketFrame frame) {
    if (!isOpen()) {
      return;
    }
    if (!(frame.isText() || frame.isBinary() || frame.isContinuation())) {
      if (message.length() == 0) {
        // Releases this ping or pong. Those of a quiet connection would add up.
        memory.release();
      }
      return;
    }
    if (message.length() + frame.binaryData().length() > bytesMax) {
      close(TOO_BIG, "a message can have at most " + bytesMax + " bytes");
      return;
    }
    message.appendBuffer(frame.binaryData());
    if (frame.isFinal()) {
      byte[] bytes = message.getBytes();
      message = Buffer.buffer();
      memory.release();
      receive(bytes);
      readOrPause();
    }
  }

  private void receive(byte[] bytes) {
    Problem refusal = client.refusal.get();
    if (closeIfFinal(refusal)) {
      return;
    }
    OrderedAnswers.Answer answer = answers.next();
    String type = client.contentType == null ? guess(bytes) : client.contentType;
    try {
      Refused.ifPresent(refusal);
      MessageBody body =
          MessageBody.read(
              type, null, client.headers, bytes, bytes.length, parts.config().ingest());
      Refused.ifPresent(parts.limits().refusal(client.identity, body.size()));
      parts.meters().received(body.size(), bytes.length);
      body.send(
          parts.batcher(),
          collect(answer, body.size(), body.items() != null),
          new Origin(client.identity, client.address, InboundMessage.numberOf(this)));
    } catch (Refused e) {
      JsonText text = new JsonText(256);
      ProblemJson.write(text, e.problem(), MessageResource.PATH);
      answer.complete(text.toString());
    }
  }

  /** Returns the content type of a frame for which the client gave none; null means JSON. */
  private static @Nullable String guess(byte[] bytes) {
    // MessagePack lists and maps begin with a negative byte, but so does a byte-order mark.
    MessageSplitter.blankByteOrderMark(bytes, bytes.length);
    return bytes.length > 0 && bytes[0] < 0 ? "application/msgpack" : null;
  }

  /** Collects the replies to the messages of a frame, and their results if the client waits. */
  private PendingTable.Answer collect(OrderedAnswers.Answer answer, int size, boolean list) {
    ResultsAnswer.Form form =
        (replies, waits, complete) -> {
          JsonText text = new JsonText(512);
          if (list) {
            ReceiptResponses.write(text, replies, waits, false, MessageResource.PATH);
          } else {
            ReceiptResponses.write(text, replies[0], complete ? waits[0] : null);
          }
          answer.complete(text.toString());
          return Future.succeededFuture();
        };
    if (!client.option.forResult()) {
      return new CollectedReplies(
          size, replies -> form.write(replies, new ResultWait[size], false));
    }
    ResultsAnswer waiting =
        new ResultsAnswer(parts, client.identity, client.option.timeoutMillis(), size, form);
    results.add(waiting);
    waiting.onEnd(() -> results.remove(waiting));
    return waiting;
  }

  private void send(String answer) {
    if (isOpen()) {
      socket.writeTextMessage(answer);
    }
    if (closing && answers.size() == 0) {
      close(GOING_AWAY, "the node shuts down");
    } else {
      readOrPause();
    }
  }

  private void readOrPause() {
    if (!isOpen()) {
      return;
    }
    boolean full = closing || answers.size() >= FRAMES_MAX || socket.writeQueueFull();
    if (full && !paused) {
      socket.pause();
    } else if (!full && paused) {
      socket.resume();
    }
    paused = full;
  }

  /** Answers the received messages first. */
  private void shutDown() {
    closing = true;
    if (answers.size() == 0) {
      close(GOING_AWAY, "the node shuts down");
    } else {
      readOrPause();
    }
  }

  private boolean isOpen() {
    return !closed && !socket.isClosed();
  }

  private void close(int code, String reason) {
    closed = true;
    socket.close((short) code, reason);
  }

  /** Also closes the quiet connection of a client whose key has expired or was revoked. */
  private void ping() {
    if (isOpen() && !closeIfFinal(client.refusal.get()) && !socket.writeQueueFull()) {
      socket.writePing(PING);
    }
  }

  /** Closes the connection if its client may not send messages, unless it can try again soon. */
  private boolean closeIfFinal(@Nullable Problem refusal) {
    if (refusal == null || refusal.retryAfterSeconds() > 0) {
      return false;
    }
    close(POLICY_VIOLATION, "the key has expired or was revoked");
    return true;
  }

  /** Closes the connection after a frame that is too long or invalid. Further data is dropped. */
  void onBroken(Throwable cause) {
    if (cause instanceof CorruptedWebSocketFrameException frame) {
      close(frame.closeStatus().code(), frame.closeStatus().reasonText());
    } else {
      socket.close();
    }
  }

  /** Closes the connection if there is no memory for the message that the client is sending. */
  void onFull() {
    close(TRY_AGAIN_LATER, "the node has no memory for the message; try again");
  }

  private void onClosed() {
    vertx.cancelTimer(pingTimer);
    memory.release();
    Set.copyOf(results).forEach(ResultsAnswer::abandon);
  }
}
