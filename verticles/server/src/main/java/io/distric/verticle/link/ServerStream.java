package io.distric.verticle.link;

import io.distric.verticle.refusal.GrpcResponses;
import io.vertx.core.Future;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;

/**
 * A gRPC stream that another node has opened. Confined to the context of the link.
 *
 * @param <Q> messages from the other node
 * @param <A> messages to the other node
 */
final class ServerStream<Q, A> {

  private final GrpcServerRequest<Q, A> request;
  private final Runnable onClose;
  private boolean closed;

  /**
   * Takes over a stream.
   *
   * @param onClose is run once, when the stream ends or breaks
   */
  ServerStream(GrpcServerRequest<Q, A> request, Runnable onClose) {
    this.request = request;
    this.onClose = onClose;
    request.exceptionHandler(failure -> close());
    request.errorHandler(failure -> close());
    request.response().exceptionHandler(failure -> close());
    request.endHandler(
        end -> {
          if (!closed) {
            close();
            request.response().end();
          }
        });
  }

  boolean isClosed() {
    return closed;
  }

  /**
   * Sends a message. If the stream has ended, the message is lost.
   *
   * @return completes when the message has left this process, or is lost
   */
  Future<Void> send(A message) {
    try {
      return closed ? Future.succeededFuture() : request.response().write(message);
    } catch (IllegalStateException cancelled) {
      close();
      return Future.succeededFuture();
    }
  }

  /** Ends the stream, because a message was wrong. */
  void refuse(String why) {
    refuse(GrpcStatus.INVALID_ARGUMENT, why);
  }

  /** Ends the stream with an error. */
  void refuse(GrpcStatus status, String why) {
    if (!closed) {
      close();
      GrpcResponses.end(request.response(), status, why);
    }
  }

  /** Ends the stream, and ignores the messages that still arrive. The connection stays open. */
  void closeWithNamespace() {
    request.handler(late -> {});
    GrpcResponses.ifOpen(
        () -> refuse(GrpcStatus.UNAVAILABLE, "the namespace was closed on this coordinator"));
  }

  private void close() {
    if (!closed) {
      closed = true;
      onClose.run();
    }
  }
}
