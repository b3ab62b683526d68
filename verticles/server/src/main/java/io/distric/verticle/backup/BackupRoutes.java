package io.distric.verticle.backup;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.ResponseStream;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The route that writes a backup. Thread-safe. */
final class BackupRoutes implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(BackupRoutes.class);
  private static final int RETRY_SECONDS = 10;

  private final Source source;
  private final Function<HttpServerRequest, Optional<String>> keys;
  private final Semaphore ofCluster = new Semaphore(1);
  private final Semaphore ofNamespace = new Semaphore(1);

  /**
   * A request for a backup.
   *
   * @param history whether the backup has events and finished instances
   * @param skipsBroken whether a namespace that cannot be saved is left out
   * @param key of the client, for the coordinators of other namespaces; empty if it has none
   */
  record Order(boolean history, boolean skipsBroken, String key) {
    @Override
    public String toString() {
      return history ? "backup with history" : "backup without history";
    }
  }

  /** Writes backups of the cluster, or of one namespace. */
  @FunctionalInterface
  interface Source {
    /**
     * Writes everything that was acknowledged before the call. Blocks. Throws a {@link
     * RefusedException} if this node may lack a part of it.
     */
    void writeTo(OutputStream out, Order order) throws IOException, InterruptedException;
  }

  /**
   * Creates the route.
   *
   * @param keys returns the key of a request
   */
  BackupRoutes(Source source, Function<HttpServerRequest, Optional<String>> keys) {
    this.keys = keys;
    this.source = source;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("backup", this::backup);
  }

  private void backup(Call call) {
    boolean history =
        call.request().getParam("history") == null || Parameters.flag(call.request(), "history");
    boolean skipsBroken = Parameters.flag(call.request(), "skip_broken");
    if (call.request().method().equals(HttpMethod.HEAD)) {
      call.response().end();
      return;
    }
    Order order = new Order(history, skipsBroken, keys.apply(call.request()).orElse(""));
    Semaphore permit = isScheduled(call) ? ofCluster : permitOf(call.client());
    if (!permit.tryAcquire()) {
      HttpResponses.problem(
          call.request(),
          ProblemCode.OVERLOADED.retry(
              "this node is writing another backup; wait until it is complete", RETRY_SECONDS));
      return;
    }
    ResponseStream out = new ResponseStream(call.response(), "application/zip");
    Thread.ofVirtual().name("distric-backup").start(() -> write(call, out, order, permit));
  }

  /** The ticket of a coordinator gives rights in only one namespace, but serves the cluster. */
  private static boolean isScheduled(Call call) {
    return call.client().name().equals(Client.WITH_NODE_KEY)
        && call.request().getParam("ticket") != null;
  }

  /** The admins of a namespace must not keep a backup of the cluster from getting its part. */
  Semaphore permitOf(Client client) {
    return client.administersCluster() ? ofCluster : ofNamespace;
  }

  private void write(Call call, ResponseStream out, Order order, Semaphore permit) {
    try {
      try {
        source.writeTo(out, order);
      } finally {
        // A client can ask for the next backup as soon as it has the answer.
        permit.release();
      }
      out.close();
    } catch (IOException | InterruptedException | RuntimeException failed) {
      LOG.warn(
          "A backup failed: {}. Its client got an error or an incomplete file. Repeat the backup",
          failed.toString());
      Problem problem =
          failed instanceof RefusedException refused
              ? refused.problem()
              : ProblemCode.BACKUP_FAILED.retry(
                  "the backup failed: " + FailureText.of(failed), RETRY_SECONDS);
      out.fail(() -> HttpResponses.problem(call.request(), problem));
    }
  }
}
