package io.distric;

import io.distric.verticle.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Starts and stops a node or worker for a verticle, on threads that may block. */
final class BlockingService {

  private BlockingService() {}

  /**
   * Starts a service, and stops it when the verticle is undeployed. If it is still starting, the
   * start is interrupted: Vert.x calls the method {@code stop} only for verticles that have
   * started.
   *
   * @param context of the verticle
   * @param start may wait for as long as it likes, and can be interrupted
   * @param stop returns when the service has ended
   */
  static <T> Future<T> start(Context context, Callable<T> start, Consumer<T> stop) {
    CompletableFuture<T> service = new CompletableFuture<>();
    Thread starting =
        Thread.ofPlatform()
            .name("distric-start")
            .start(
                () -> {
                  try {
                    service.complete(start.call());
                  } catch (Exception | Error failed) {
                    service.completeExceptionally(failed);
                  }
                });
    Contexts.onClose(
        context,
        closed -> {
          starting.interrupt();
          var _ =
              service
                  .thenAcceptAsync(
                      stop, task -> Thread.ofPlatform().name("distric-stop").start(task))
                  .whenComplete((stopped, failure) -> closed.succeed());
        });
    return Future.fromCompletionStage(service, context);
  }
}
