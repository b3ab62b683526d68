package io.distric.task.http;

import io.distric.config.ProxyConfig;
import io.distric.secret.SecretHosts;
import io.distric.task.http.HttpTransport.Proxy;
import io.distric.task.http.HttpTransport.Request;
import io.distric.task.http.HttpTransport.Response;
import io.distric.task.http.HttpTransport.Route;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Gives requests to the transport, with routes that other threads look up. Thread-safe. */
public final class HttpConnections {

  /** Resolves and checks a host name. */
  public interface Guard {
    /** Returns the addresses to connect to, or none if the host is forbidden. */
    List<InetAddress> permit(String host) throws UnknownHostException;
  }

  private static final int ROUTES_MAX = 1024;
  private static final int LOOKUPS_MAX = 64;
  private static final int WAITING_LOOKUPS_MAX = 1 << 16;

  /** Saves a change of threads for each request. The JVM has the actual cache of names. */
  private static final long ROUTE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final Executor LOOKUPS = lookupThreads();

  private final HttpRoutes routes;

  /** For the hosts that come from data or a redirect, unless {@link #privateHosts} has them. */
  private final HttpRoutes publicRoutes;

  private final List<String> privateHosts;

  /** The most recently used lookup is the last. */
  private final LinkedHashMap<Origin, Lookup> lookups = new LinkedHashMap<>(16, 0.75f, true);

  private volatile @Nullable HttpTransport transport;

  private record Origin(String url, @Nullable SSLContext tls, boolean mustBePublic) {}

  private record Lookup(CompletableFuture<Route> route, long startNanos) {
    boolean isOver(long nanos) {
      return route.isDone() && nanos - startNanos > ROUTE_NANOS;
    }
  }

  /**
   * Creates connections without a transport, which suffice to check tasks.
   *
   * @param guard null: all addresses are allowed
   */
  public HttpConnections(@Nullable Guard guard, ProxyConfig proxy) {
    this(guard, proxy, List.of());
  }

  /** Creates connections on which data and redirects can name some private hosts. */
  public HttpConnections(@Nullable Guard guard, ProxyConfig proxy, List<String> privateHosts) {
    this.routes = new HttpRoutes(guard, proxy, false);
    this.publicRoutes =
        guard == null ? new HttpRoutes(PrivateAddresses::resolveAllPublic, proxy, true) : routes;
    this.privateHosts = privateHosts;
  }

  /** Sets the transport. Call it before the first task runs. */
  public void use(HttpTransport carrier) {
    transport = carrier;
  }

  /**
   * Sends a request. Never blocks.
   *
   * @param tls null: the certificates of the JVM
   * @param isForeign whether the host comes from data or a redirect
   */
  CompletableFuture<Response> send(
      HttpAddress address, @Nullable SSLContext tls, boolean isForeign, Request request) {
    HttpTransport carrier = transport;
    if (carrier == null) {
      throw new IllegalStateException("this process has no transport for HTTP tasks");
    }
    boolean mustBePublic =
        isForeign
            && !SecretHosts.lists(privateHosts, address.isSecure(), address.host(), address.port());
    CompletableFuture<Route> route = route(address, tls, mustBePublic);
    String login = request.headers().get(ProxyConfig.LOGIN_HEADER);
    return carrier.send(
        login == null ? route : route.thenApply(found -> withLogin(found, login)), request);
  }

  /** Removes the login for the proxy from a text. Its error pages can repeat the request. */
  String hideLogin(String text) {
    return routes.proxy().hideLogin(text);
  }

  private synchronized CompletableFuture<Route> route(
      HttpAddress address, @Nullable SSLContext tls, boolean mustBePublic) {
    Origin origin = new Origin(address.origin(), tls, mustBePublic);
    Lookup known = lookups.get(origin);
    long now = System.nanoTime();
    if (known != null && !known.isOver(now)) {
      return known.route;
    }
    CompletableFuture<Route> route = new CompletableFuture<>();
    LOOKUPS.execute(
        () -> {
          try {
            route.complete((mustBePublic ? publicRoutes : routes).find(address, tls));
          } catch (HttpTransport.Failure | RuntimeException | Error e) {
            route.completeExceptionally(e);
          }
        });
    lookups.put(origin, new Lookup(route, now));
    if (lookups.size() > ROUTES_MAX) {
      lookups.pollFirstEntry();
    }
    return route;
  }

  private static Route withLogin(Route route, String login) {
    Proxy proxy = route.proxy();
    return proxy == null || !proxy.login().isEmpty()
        ? route
        : new Route(
            route.host(),
            route.server(),
            route.tls(),
            new Proxy(proxy.address(), login),
            route.alternatives());
  }

  /** On virtual threads, a few slow lookups would occupy all carrier threads. */
  private static Executor lookupThreads() {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            LOOKUPS_MAX,
            LOOKUPS_MAX,
            2,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING_LOOKUPS_MAX),
            Thread.ofPlatform().daemon().name("host lookup").factory());
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }
}
