package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.task.http.HttpTransport.Request;
import io.distric.task.http.HttpTransport.Response;
import io.distric.task.http.HttpTransport.Route;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One request, from its route to its response. Confined to the context of the transport, except for
 * the constructor and {@link #result}.
 *
 * <p>It sends the request again only if that cannot repeat an effect.
 */
final class Exchange {

  private static final int TRANSMISSIONS_MAX = 4;

  private final Context context;
  private final ConnectionPools pools;
  private final Request request;
  private final Buffer body;
  private final long createdNanos = System.nanoTime();
  private final CompletableFuture<Response> result = new CompletableFuture<>();
  private @Nullable Transmission current;
  private int transmissions;
  private boolean readAgain;

  Exchange(Context context, ConnectionPools pools, Request request) {
    this.context = context;
    this.pools = pools;
    this.request = request;
    this.body = Buffer.buffer(request.body());
  }

  CompletableFuture<Response> result() {
    return result;
  }

  void start(CompletableFuture<Route> route) {
    long millis = request.timeout().minusNanos(System.nanoTime() - createdNanos).toMillis();
    if (millis <= 0) {
      onDeadline();
      return;
    }
    long timer = context.owner().setTimer(millis, _ -> onDeadline());
    var _ =
        result.whenComplete(
            (_, _) -> {
              context.owner().cancelTimer(timer);
              if (result.isCancelled()) {
                context.runOnContext(_ -> abort());
              }
            });
    Future.fromCompletionStage(route, context)
        .onComplete(this::connect, result::completeExceptionally);
  }

  private void connect(Route route) {
    // If one idle connection was stale, the others probably are too.
    pools
        .acquire(route, readAgain, result::isDone)
        .onComplete(
            connection -> transmit(route, connection),
            cause -> result.completeExceptionally(Failures.beforeSending(cause, route)));
  }

  private void transmit(Route route, PooledConnection connection) {
    if (result.isDone()) {
      connection.release();
      return;
    }
    Transmission transmission = new Transmission(connection, request);
    current = transmission;
    transmissions++;
    transmission
        .send(route, body)
        .onComplete(result::complete, cause -> onBroken(route, transmission.progress(), cause));
  }

  private void onBroken(Route route, Transmission.Progress progress, Throwable cause) {
    current = null;
    Failure failure =
        switch (progress) {
          case UNPROCESSED -> Failures.beforeSending(cause, route);
          case SENT -> Failures.afterSending(cause, route);
          case ANSWERED -> Failures.lost(cause, route);
        };
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    if (progress == Transmission.Progress.SENT && reads && !readAgain) {
      readAgain = true;
      connect(route);
    } else if (progress == Transmission.Progress.UNPROCESSED && transmissions < TRANSMISSIONS_MAX) {
      connect(route);
    } else {
      result.completeExceptionally(failure);
    }
  }

  private void onDeadline() {
    Reason reason = current == null ? Reason.CONNECT_TIMEOUT : Reason.TIMEOUT;
    abort();
    result.completeExceptionally(new Failure(reason, "the time limit was reached"));
  }

  private void abort() {
    if (current != null) {
      current.abort();
    }
  }
}
