package io.distric.verticle.ingest.grpc;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.verticle.refusal.GrpcResponses;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC stream of messages. Stops reading while too many of its messages wait for their reply,
 * while the client does not read the replies, or after refusals in an overload. Confined to the
 * event loop of its connection.
 */
final class SendStream {

  /** Maximum number of messages of a stream that wait for their reply. */
  static final int WAITING_MAX = 1024;

  private final GrpcServerRequest<SendRequest, SendResponse> request;
  private final GrpcServerResponse<SendRequest, SendResponse> response;
  private final GrpcIngest ingest;
  private int waiting;
  private boolean paused;
  private boolean delayed;
  private boolean complete;

  /** Why the node ends the stream; null: it does not. */
  private @Nullable Problem refusal;

  private boolean closed;

  SendStream(GrpcServerRequest<SendRequest, SendResponse> request, GrpcIngest ingest) {
    this.request = request;
    this.response = request.response();
    this.ingest = ingest;
  }

  void open() {
    request.exceptionHandler(broken -> closed = true);
    request.errorHandler(cancelled -> closed = true);
    response.exceptionHandler(broken -> closed = true);
    request.invalidMessageHandler(
        invalid -> {
          closed = true;
          ingest.refuse(request, invalid);
        });
    response.drainHandler(drained -> resume());
    request.endHandler(
        end -> {
          complete = true;
          endIfAnswered();
        });
    request.handler(this::received);
  }

  private void received(SendRequest message) {
    waiting++;
    if (!ingest.take(request, message, (item, reply) -> answer(message.getId(), reply))) {
      delayed = ingest.delay(this::endDelay);
    }
    if (!paused && isFull()) {
      paused = true;
      request.pause();
    }
  }

  private void answer(long id, Reply reply) {
    waiting--;
    if (closed) {
      return;
    }
    GrpcResponses.ifOpen(() -> response.write(GrpcReplies.encode(id, reply)));
    if (reply instanceof Problem problem
        && problem.code().equals(ProblemCode.UNAUTHORIZED.code())) {
      refusal = problem;
    }
    resume();
    endIfAnswered();
  }

  private void endDelay() {
    delayed = false;
    resume();
  }

  private boolean isFull() {
    return delayed || waiting >= WAITING_MAX || (!closed && response.writeQueueFull());
  }

  private void resume() {
    if (paused && !isFull()) {
      paused = false;
      request.resume();
    }
  }

  boolean isClosed() {
    return closed;
  }

  /** Ends the stream with an error when the received messages have their answers. */
  void endWith(Problem problem) {
    refusal = problem;
    endIfAnswered();
  }

  private void endIfAnswered() {
    Problem problem = refusal;
    if ((!complete && problem == null) || waiting > 0 || closed) {
      return;
    }
    closed = true;
    if (problem == null) {
      GrpcResponses.ifOpen(response::end);
    } else {
      GrpcResponses.problem(response, problem);
    }
  }
}
