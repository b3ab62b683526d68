package io.distric.vertx;

import io.distric.worker.TaskException;
import io.distric.worker.TaskOptions;
import io.distric.worker.Worker;
import io.distric.worker.WorkerBuilder;
import io.distric.worker.spi.Host;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;

/** Ties a worker to the context and the life cycle of one verticle. Thread-safe. */
final class HostedWorker implements Host {

  private final ContextInternal context;
  private final int instance;
  private final Promise<Void> accepted;
  private final Worker worker;
  private final Meters meters;
  private final Closeable closeHook = done -> stop().onComplete(done);
  private volatile boolean stopping;

  /** Blocks while it reads the files of the settings. */
  HostedWorker(Context deployed, WorkerBuilder settings) {
    context = (ContextInternal) deployed;
    instance = nextInstance(deployed);
    accepted = context.promise();
    worker = settings.buildIn(this);
    meters = Meters.of(deployed.owner(), worker.name());
  }

  /** Numbers the instances of a deployment, starting from 1. */
  private static int nextInstance(Context deployed) {
    Map<String, Integer> counts =
        deployed.owner().sharedData().getLocalMap(HostedWorker.class.getName());
    int number = counts.merge(deployed.deploymentID(), 1, Integer::sum);
    counts.remove(deployed.deploymentID(), deployed.getInstanceCount());
    return number;
  }

  <I> void offer(String type, Class<I> input, TaskOptions options, TaskHandler<I> handler) {
    worker.asyncTask(
        type,
        input,
        options,
        (parameters, task) ->
            TaskSpan.around(
                    type,
                    task,
                    () -> Futures.call("the task", () -> handler.handle(parameters, task)))
                .toCompletionStage());
  }

  /** Completes when a coordinator has accepted the worker. */
  Future<Void> start() {
    // Vert.x awaits its hooks before it undeploys, so tasks can use other verticles until they end.
    // The hook of the context is for a deployment that is aborted.
    if (!context.owner().closeFuture().add(closeHook) || !context.closeFuture().add(closeHook)) {
      return context.failedFuture("the verticle was undeployed before its worker started");
    }
    return context.executeBlocking(worker::start).compose(started -> accepted.future());
  }

  /** Never fails: {@link #failed} reports the errors of the worker. */
  Future<Void> stop() {
    stopping = true;
    return Future.fromCompletionStage(worker.stopAsync(), context)
        .otherwiseEmpty()
        .andThen(
            ended -> {
              context.owner().closeFuture().remove(closeHook);
              context.closeFuture().remove(closeHook);
              meters.close();
              accepted.tryFail("the worker stopped before a coordinator accepted it");
            });
  }

  @Override
  public String name(String configured) {
    return instance == 1 ? configured : configured + "-" + instance;
  }

  @Override
  public Executor executor(Executor standard) {
    // As for an HTTP request, a duplicate keeps the span and the local data of attempts apart.
    Context own = context.duplicate();
    return work -> own.runOnContext(nothing -> work.run());
  }

  @Override
  public boolean isCausedByStop(Throwable failure) {
    // Vert.x closes the clients without a verticle first, and tasks may give that error a code.
    // An undeployment ends the child verticles first.
    return context.owner().closeFuture().isClosed()
        || (stopping && !(failure instanceof TaskException));
  }

  @Override
  public void connected(int coordinators) {
    meters.connected(coordinators);
    if (coordinators > 0) {
      accepted.tryComplete();
    }
  }

  @Override
  public void load(String type, int running, int slots) {
    meters.load(type, running, slots);
  }

  @Override
  public void attemptEnded(String type, String outcome, Duration time) {
    meters.attemptEnded(type, outcome, time);
  }

  @Override
  public void failed(Throwable cause) {
    if (!accepted.tryFail(cause) && !stopping) {
      context.runOnContext(
          nothing -> {
            context.owner().undeploy(context.deploymentID());
            context.reportException(cause);
          });
    }
  }
}
