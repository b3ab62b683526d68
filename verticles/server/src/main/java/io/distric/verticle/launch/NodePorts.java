package io.distric.verticle.launch;

import io.distric.verticle.console.ConsoleFiles;
import io.distric.verticle.entrance.Entrance;
import io.distric.verticle.entrance.Entrances;
import io.distric.verticle.entrance.Fronts;
import io.distric.verticle.entrance.GrpcFront;
import io.distric.verticle.entrance.OperatorVerticle;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.ingest.IngestEntrance;
import io.distric.verticle.ingest.IngestSetup;
import io.distric.verticle.ingest.IngestVerticle;
import io.distric.verticle.login.NodeAccess;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.route.ApiRouter;
import io.distric.verticle.running.RunningNamespace;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The servers of a node for its clients. They open with the namespace {@code default}, and the
 * other namespaces add their entrances. Thread-safe after {@link #open}.
 */
final class NodePorts {

  private final NodeAccess access;
  private final Fronts fronts;

  private final List<Entrances<IngestEntrance>> ingest = new ArrayList<>();
  private @Nullable Entrances<Entrance> operators;
  private Entrances<Entrance> grpc;
  private ClientPorts ports;

  /** Opens nothing yet. */
  @SuppressWarnings("NullAway.Init") // open() sets the last field
  NodePorts(RunningNamespace home) {
    access = home.clients;

    fronts = new Fronts(home.config, access.gate(), home.cluster.directory(), access.key());
    ports = ClientPorts.of(home.config);
  }

  Fronts fronts() {
    return fronts;
  }

  ClientPorts ports() {
    return ports;
  }

  /** Opens the ports for the namespace {@code default}. */
  void open(Subjects served) throws IOException, InterruptedException {
    RunningNamespace namespace = served.namespace;
    IngestSetup setup = served.ingest(withConsole(served.api));
    if (namespace.config.ports().hasAdmin()) {
      // The first one to open is the last one to close, so that operators see a shutdown.
      OperatorVerticle server =
          new OperatorVerticle(fronts, ports, setup.otherRoutes(), IngestEntrance::takes);
      namespace.resources.add("port for operators", namespace.loops.deployAlone(server));
      ports = server.actualPorts();
      operators = server.entrances();
    }
    ClientPorts wanted = ports;
    for (int i = 0; i < namespace.config.ingest().instances(); i++) {
      IngestVerticle server = new IngestVerticle(fronts, i, wanted.sharedWith(ports), setup);
      namespace.resources.add("ingest", namespace.loops.deploy(server));
      ports = server.actualPorts();
      ingest.add(server.entrances());
    }
    grpc =
        namespace
            .cluster
            .serveClients(
                access.gate(),
                vertx ->
                    new GrpcFront(
                        access.gate(),
                        new Entrances<>(
                            vertx.getOrCreateContext(), fronts.directory(), served.grpc(vertx))))
            .entrances();
    namespace.resources.add("gRPC services", () -> grpc.ofDefault().drain().await());
  }

  /** Returns a function that creates the handler of an event loop for the console and the API. */
  private Function<Vertx, Handler<HttpServerRequest>> withConsole(ApiRouter api)
      throws IOException {
    ConsoleFiles files =
        fronts.config().console().enabled() ? ConsoleFiles.load() : ConsoleFiles.NONE;
    Consumer<Router> logins = access.authentication().routes(access.gate());
    return vertx -> {
      Router router = api.create(vertx);
      logins.accept(router);
      return request -> {
        if (!files.answers(request)) {
          router.handle(request);
        }
      };
    };
  }

  /** Lets another namespace serve its clients at all ports, until {@code entrances} close. */
  void add(Subjects served, OpenResources entrances) throws IOException, InterruptedException {
    RunningNamespace namespace = served.namespace;
    IngestSetup setup = served.ingest(served.api::create);
    if (operators != null) {
      add(namespace, entrances, operators, (vertx, _) -> served.api.create(vertx)::handle);
    }
    for (int i = 0; i < ingest.size(); i++) {
      int instance = i;
      add(
          namespace,
          entrances,
          ingest.get(i),
          (vertx, context) -> new IngestEntrance(vertx, context, instance, setup));
    }
    add(namespace, entrances, grpc, (vertx, _) -> served.grpc(vertx));
  }

  private static <E extends Entrance> void add(
      RunningNamespace namespace,
      OpenResources entrances,
      Entrances<E> server,
      BiFunction<Vertx, Context, E> create)
      throws IOException, InterruptedException {
    Duration grace = namespace.config.http().drainTimeout().dividedBy(4);
    VerticleBase guest = server.guest(namespace.config.scope().id(), grace, create);
    entrances.add("entrance", namespace.loops.deployBeside(server.context(), guest));
  }
}
