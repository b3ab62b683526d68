package io.distric.vertx;

import io.distric.worker.TaskOptions;
import io.distric.worker.Worker;
import io.distric.worker.WorkerBuilder;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A verticle that runs tasks for the coordinators of a cluster. Confined to its context.
 *
 * <pre>{@code
 * public final class Shop extends TaskVerticle {
 *   public Future<?> start() {
 *     task("shop.stock", JsonObject.class, (item, task) ->
 *         vertx.eventBus().request("stock", item).map(Message::body));
 *     return Future.succeededFuture();
 *   }
 * }
 * }</pre>
 *
 * <p>The settings come from the section {@code distric} of the configuration, and otherwise from
 * the variables of {@link WorkerBuilder}. The deployment completes when a coordinator has accepted
 * the worker. Undeploying waits for running tasks up to the grace time, and hands back the rest.
 */
@SuppressWarnings("NullAway.Init") // Vert.x calls deploy before all other methods
public abstract class TaskVerticle implements Deployable {

  /** The Vert.x instance. It is set before {@link #start}. */
  protected Vertx vertx;

  /** The context of the verticle. It is set before {@link #start}. */
  protected Context context;

  private Supplier<WorkerBuilder> settings = Worker::builder;
  private @Nullable HostedWorker worker;

  /** Creates a verticle that is not deployed yet. */
  protected TaskVerticle() {}

  /**
   * Creates clients, and offers task types with {@link #task}. The worker connects when the future
   * succeeds.
   */
  public abstract Future<?> start() throws Exception;

  /** Releases the resources of a successful {@link #start}. The worker has stopped by then. */
  public Future<?> stop() throws Exception {
    return Future.succeededFuture();
  }

  /**
   * Uses these settings instead of the variables of the process, for example those of {@code
   * TestNode.worker()}. Call it before the deployment, with a new builder for each verticle. The
   * section {@code distric} still has priority.
   */
  public final TaskVerticle connectTo(WorkerBuilder builder) {
    settings = () -> builder;
    return this;
  }

  /** Returns the configuration of the deployment. */
  public final JsonObject config() {
    return Objects.requireNonNullElseGet(context.config(), JsonObject::new);
  }

  /** Returns the id of the deployment. */
  public final String deploymentID() {
    return context.deploymentID();
  }

  /**
   * Offers a task type. Call it before the future of {@link #start} completes.
   *
   * @param type the name that workflows use, such as {@code shop.stock}
   * @param input a record whose components are the parameters, or {@code JsonObject} for any
   */
  protected final <I> void task(String type, Class<I> input, TaskHandler<I> handler) {
    task(type, input, TaskOptions.NONE, handler);
  }

  /** Offers a task type with its own settings. */
  protected final <I> void task(
      String type, Class<I> input, TaskOptions options, TaskHandler<I> handler) {
    if (worker == null) {
      throw new IllegalStateException("offer the task type '" + type + "' in start()");
    }
    worker.offer(type, input, options, handler);
  }

  @Override
  public final Future<?> deploy(Context deployed) {
    context = deployed;
    vertx = deployed.owner();
    JsonObject config = config();
    // The settings name files, and the default name needs a DNS lookup.
    return deployed
        .executeBlocking(
            () -> new HostedWorker(deployed, WorkerConfig.apply(config, settings.get())))
        .compose(
            created -> {
              worker = created;
              return Futures.call("start()", this::start)
                  .onFailure(failure -> Objects.requireNonNull(created).release())
                  .compose(started -> connect());
            });
  }

  private Future<Void> connect() {
    return Objects.requireNonNull(worker)
        .start()
        .recover(failure -> undeploy(context).transform(stopped -> Future.failedFuture(failure)));
  }

  @Override
  public final Future<?> undeploy(Context deployed) {
    return Objects.requireNonNull(worker)
        .stop()
        .compose(ended -> Futures.call("stop()", this::stop));
  }
}
