package io.distric.vertx;

import io.distric.worker.TaskException;
import io.distric.worker.TaskOptions;
import io.distric.worker.Worker;
import io.distric.worker.WorkerBuilder;
import io.distric.worker.spi.Host;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.internal.ContextInternal;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ties a worker to the context and the life cycle of one verticle. Thread-safe. */
final class HostedWorker implements Host {

  private static final int CAUSES_MAX = 16;

  /** The clients of Vert.x have no common class for these errors. */
  private static final Pattern CLOSED =
      Pattern.compile("(?i)(client|pool|connection|resource manager)( is| was)? (closed|shutdown)");

  private final ContextInternal context;

  /** The names of all workers in this Vert.x instance. */
  private final Map<String, Boolean> names;

  private final AtomicBoolean released = new AtomicBoolean();
  private final Promise<Void> accepted;
  private final Worker worker;
  private final Meters meters;
  private final Closeable closeHook = done -> stop().onComplete(done);
  private volatile boolean stopping;

  /** Null for a default name, which is unique already. */
  private volatile @Nullable String ownName;

  /** Blocks while it reads the files of the settings. */
  HostedWorker(Context deployed, WorkerBuilder settings) {
    context = (ContextInternal) deployed;
    names = deployed.owner().sharedData().getLocalMap(HostedWorker.class.getName());
    accepted = context.promise();
    try {
      worker = settings.buildIn(this);
    } catch (RuntimeException unusable) {
      Optional.ofNullable(ownName).ifPresent(names::remove);
      throw unusable;
    }
    meters = Meters.of(deployed.owner(), worker.name());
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
    return context
        .executeBlocking(worker::start)
        .compose(started -> context.owner().deployVerticle(new Sentinel()))
        .compose(deployed -> accepted.future());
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
              release();
              accepted.tryFail("the worker stopped before a coordinator accepted it");
            });
  }

  /** Frees the name and its meters, only once, because another worker can take them. */
  void release() {
    if (!released.getAndSet(true)) {
      meters.close();
      Optional.ofNullable(ownName).ifPresent(names::remove);
    }
  }

  @Override
  public String name(String configured) {
    String name = configured;
    for (int number = 2; names.putIfAbsent(name, true) != null; number++) {
      name = configured + "-" + number;
    }
    ownName = name;
    return name;
  }

  @Override
  public Executor executor(Executor standard) {
    // As for an HTTP request, a duplicate keeps the span and the local data of attempts apart.
    Context own = context.duplicate();
    return work -> own.runOnContext(nothing -> work.run());
  }

  @Override
  public boolean isCausedByStop(Throwable failure) {
    if (!stopping && !context.owner().closeFuture().isClosed()) {
      return false;
    }
    return !(failure instanceof TaskException deliberate)
        || deliberate.isRetryable()
        || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .limit(CAUSES_MAX)
            .anyMatch(HostedWorker::showsClose);
  }

  /**
   * Vert.x first closes the clients without a verticle, and an undeployment the child verticles.
   */
  private static boolean showsClose(Throwable cause) {
    if (cause instanceof ReplyException reply) {
      return reply.failureType() == ReplyFailure.NO_HANDLERS;
    }
    return cause instanceof HttpClosedException
        || cause instanceof ClosedChannelException
        || ((cause instanceof VertxException || cause instanceof IllegalStateException)
            && CLOSED.matcher(String.valueOf(cause.getMessage())).lookingAt());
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

  /**
   * A child that stops the worker, because its parent learns of the end only after all children.
   */
  private final class Sentinel implements Deployable {
    @Override
    public Future<?> deploy(Context own) {
      return Future.succeededFuture();
    }

    @Override
    public Future<?> undeploy(Context own) {
      // The parent awaits the end.
      stop();
      return Future.succeededFuture();
    }
  }
}
