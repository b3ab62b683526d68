package io.distric.verticle.entrance;

import io.distric.api.ProblemCode;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.http.HttpPort;
import io.distric.verticle.http.HttpResponses;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The HTTP server on {@code ports.admin}. It has the routes of the port for clients, except those
 * for messages. Deploy it on an event loop of its own, so that messages do not delay operators.
 */
public final class OperatorVerticle extends VerticleBase {

  private final Fronts fronts;
  private final ClientPorts ports;
  private final Function<Vertx, ? extends Handler<HttpServerRequest>> routes;
  private final Predicate<HttpServerRequest> forMessages;
  private Entrances<Entrance> entrances;
  private HttpPort http;

  /**
   * Creates a server that starts when it is deployed.
   *
   * @param ports shared by the servers of a node
   * @param routes creates the handler of the namespace {@code default} on an event loop
   * @param forMessages selects the requests that send messages, which this server refuses
   */
  @SuppressWarnings("NullAway.Init") // the server comes with start()
  public OperatorVerticle(
      Fronts fronts,
      ClientPorts ports,
      Function<Vertx, ? extends Handler<HttpServerRequest>> routes,
      Predicate<HttpServerRequest> forMessages) {
    this.fronts = fronts;
    this.ports = ports;
    this.routes = routes;
    this.forMessages = forMessages;
  }

  @Override
  public Future<?> start() {
    entrances = new Entrances<>(context, fronts.directory(), routes.apply(vertx)::handle);
    HttpFront front = fronts.http(vertx, entrances);
    http =
        new HttpPort(
            vertx,
            fronts.config(),
            fronts.gate(),
            request -> {
              if (forMessages.test(request)) {
                refuse(request);
              } else {
                front.handle(request);
              }
            },
            connection -> {});
    return http.open(SocketAddress.inetSocketAddress(ports.admin(), ports.host()), "ports.admin");
  }

  /** Returns the entrances of the namespaces, after the start. */
  public Entrances<Entrance> entrances() {
    return entrances;
  }

  /** Returns the ports that are open. */
  public ClientPorts actualPorts() {
    return new ClientPorts(ports.host(), ports.http(), ports.tcp(), http.actualPort());
  }

  @Override
  public Future<?> stop() {
    return http.shutdown(fronts.config().http().drainTimeout().toMillis());
  }

  private static void refuse(HttpServerRequest request) {
    HttpResponses.problem(
        request,
        ProblemCode.PATH_NOT_FOUND.problem(
            "the port of ports.admin takes no messages and starts no workflows; send the request to"
                + " the port of http.port"));
  }
}
