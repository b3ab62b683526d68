package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.task.http.HttpTransport.Route;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpConnectOptions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Confined to the context of the transport. Opens the connections of one route. It begins with the
 * address that has worked last, and goes on to the next one after a failure or a second of silence.
 */
final class RouteConnector {

  private static final long STEP_MILLIS = 1000;
  private static final Set<Reason> REFUSALS =
      Set.of(Reason.TUNNEL_REFUSED, Reason.TLS_REFUSED, Reason.CLIENT_REFUSED);

  private final Vertx vertx;
  private final Route route;
  private final HttpClientAgent client;
  private final List<HttpConnectOptions> addresses;
  private int working;
  private long workedNanos = System.nanoTime();

  RouteConnector(Vertx vertx, Route route) {
    this.vertx = vertx;
    this.route = route;
    addresses =
        Stream.concat(Stream.of(route), route.alternatives().stream().map(route::via))
            .map(RouteOptions::server)
            .toList();
    // Its own pool is unused. But without that pool's cleaner, closing it would cancel timer 0.
    client = vertx.createHttpClient(RouteOptions.client(route));
  }

  /** Opens a connection, or fails with a {@link Failure}. */
  Future<HttpClientConnection> connect() {
    return new Opening().start();
  }

  void close() {
    var _ = client.close();
  }

  /** The attempts at one connection. The first that succeeds wins. */
  private final class Opening {
    private final Promise<HttpClientConnection> result = Promise.promise();
    private final int first = working;
    private long stepNanos = System.nanoTime();
    private int steps;
    private int begun;
    private int failed;
    private @Nullable Failure failure;

    Future<HttpClientConnection> start() {
      tryNext();
      long timer = vertx.setPeriodic(STEP_MILLIS, _ -> onStep());
      return result.future().onComplete(_ -> vertx.cancelTimer(timer));
    }

    private void onStep() {
      // In a burst, handshakes are slow. More of them would make that worse.
      boolean onlySlow = working == (first + begun - 1) % addresses.size() && hasWorkedInStep();
      stepNanos = System.nanoTime();
      if (++steps * STEP_MILLIS >= RouteOptions.CONNECT_MILLIS_MAX) {
        Failure late = Failures.beforeSending(new TimeoutException(), route);
        result.tryFail(failure != null && isRefusal(failure) ? failure : late);
      } else if (!onlySlow) {
        tryNext();
      }
    }

    private boolean hasWorkedInStep() {
      return workedNanos - stepNanos > 0;
    }

    private void tryNext() {
      if (begun < addresses.size() && !result.future().isComplete()) {
        int address = (first + begun++) % addresses.size();
        client
            .connect(addresses.get(address))
            .onComplete(opened -> onOpened(address, opened), this::onFailed);
      }
    }

    private void onOpened(int address, HttpClientConnection opened) {
      if (result.future().isComplete()) {
        var _ = opened.close();
        return;
      }
      working = address;
      workedNanos = System.nanoTime();
      result.complete(opened);
    }

    private void onFailed(Throwable cause) {
      Failure latest = Failures.beforeSending(cause, route);
      // A refused certificate tells the user more than an address without a network.
      if (failure == null || isRefusal(latest)) {
        failure = latest;
      }
      if (++failed == addresses.size()) {
        result.tryFail(failure);
      }
      tryNext();
    }
  }

  private static boolean isRefusal(Failure failure) {
    return REFUSALS.contains(failure.reason());
  }
}
