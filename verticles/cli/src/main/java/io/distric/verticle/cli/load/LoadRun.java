package io.distric.verticle.cli.load;

import io.distric.api.ProblemCode;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClientOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Runs a load test. */
public final class LoadRun {

  /** Shortest and longest pause between two calls of the event loops. */
  private static final long PAUSE_NANOS_MIN = 200_000;

  private static final long PAUSE_NANOS_MAX = 20_000_000;

  private final LoadPlan plan;

  /** Each loop, with the context that runs it. */
  private final Map<LoadLoop, Context> loops = new LinkedHashMap<>();

  public LoadRun(LoadPlan plan) {
    this.plan = plan;
  }

  public LoadResult run() throws CliException, InterruptedException {
    Vertx vertx =
        Vertx.vertx(
            new VertxOptions().setPreferNativeTransport(true).setEventLoopPoolSize(plan.threads()));
    try {
      open(vertx);
      long begin = System.nanoTime();
      loops.forEach((loop, context) -> context.runOnContext(go -> loop.start(begin)));
      wakeEventLoops(begin, begin + plan.warmup().plus(plan.length()).toNanos());
      return result();
    } finally {
      vertx.close().await();
    }
  }

  private void open(Vertx vertx) throws CliException, InterruptedException {
    NetClientOptions options =
        new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(5000).setReconnectAttempts(0);
    for (int i = 0; i < plan.threads(); i++) {
      int first = plan.connections() * i / plan.threads();
      int share = plan.connections() * (i + 1) / plan.threads() - first;
      // vertx.getOrCreateContext() would return the same event loop each time.
      Context context = Contexts.create(vertx);
      LoadLoop loop = new LoadLoop(plan, vertx, vertx.createNetClient(options), first);
      loops.put(loop, context);
      try {
        ask(context, () -> loop.connect(share)).toCompletionStage().toCompletableFuture().get();
      } catch (ExecutionException e) {
        Throwable failed = e.getCause() == null ? e : e.getCause();
        throw CliException.of(ProblemCode.UNREACHABLE, "cannot connect to " + failed.getMessage());
      }
    }
  }

  /** Wakes the event loops when a request is due. Their own timers are not precise enough. */
  private void wakeEventLoops(long begin, long end) throws InterruptedException {
    boolean ended = false;
    while (!ended && System.nanoTime() < end + plan.grace().toNanos()) {
      LockSupport.parkNanos(untilDue(System.nanoTime() - begin));
      loops.forEach((loop, context) -> context.runOnContext(due -> loop.sendDue()));
      ended = System.nanoTime() > end && allEnded();
    }
  }

  /** Returns the nanoseconds until the next request is due, within limits. */
  private long untilDue(long sinceBegin) {
    double interval = plan.intervalNanos();
    long wait = interval == 0 ? PAUSE_NANOS_MAX : (long) (interval - sinceBegin % interval);
    return Math.clamp(wait, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
  }

  private boolean allEnded() throws InterruptedException {
    for (Map.Entry<LoadLoop, Context> loop : loops.entrySet()) {
      if (!ask(loop.getValue(), loop.getKey()::ended)) {
        return false;
      }
    }
    return true;
  }

  private LoadResult result() throws InterruptedException {
    LoadResult result = new LoadResult(plan);
    for (Map.Entry<LoadLoop, Context> loop : loops.entrySet()) {
      result.add(ask(loop.getValue(), loop.getKey()::close));
    }
    return result;
  }

  /** Calls a method on an event loop, and waits for its result. */
  private static <T> T ask(Context context, Supplier<T> question) throws InterruptedException {
    try {
      return CompletableFuture.supplyAsync(question, call -> context.runOnContext(go -> call.run()))
          .get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }
}
