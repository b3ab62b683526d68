package io.distric.verticle.catalog;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogService;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.log.CatalogMachine;
import io.distric.command.EngineFeature;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.facts.FactsLog;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.route.AdminServer;
import io.distric.verticle.route.ApiDocuments;
import io.distric.verticle.route.ApiRouter;
import io.distric.verticle.route.CatalogGate;
import io.distric.verticle.route.RequestGate;
import io.distric.verticle.route.Routes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Serves the routes of the catalog on a free port, with a log in memory. */
public final class CatalogServer implements AutoCloseable {

  public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  public final CatalogService service;
  public final Vertx vertx = Vertx.vertx();
  private final HttpClient client = HttpClient.newHttpClient();
  private final HttpServer server;

  public CatalogServer(Map<String, String> settings) {
    this(settings, null);
  }

  public CatalogServer(Map<String, String> settings, @Nullable CatalogGate catalog) {
    NodeConfig config = ConfigLoader.with(settings);
    CatalogMachine machine = new CatalogMachine();
    this.service =
        new CatalogService(
            machine,
            new MemoryGroup(machine),
            _ -> null,
            () -> EngineFeature.LEVEL_MAX,
            () -> Optional.of(InheritedMeaning.NONE),
            config,
            InstantSource.system(),
            _ -> {},
            meters);
    machine.leading(true, 1);
    RequestGate gate =
        new RequestGate(
            request -> new Client("tester", roles(request.getHeader("X-Role"))),
            _ -> ProblemCode.UNAUTHORIZED.problem("the key is invalid"),
            (author, what) -> Optional.empty(),
            AdminServer.gateway(vertx)::reach,
            ApiDocuments.operations());
    List<Routes> routes =
        List.of(
            new CatalogRoutes(
                service, new FactsReads(FactsLog.absent()), config, meters, (_, _) -> {}),
            AdminServer::bindTheRest);
    Router router = new ApiRouter(gate, catalog, routes).create(vertx);
    this.server = vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await();
  }

  private static Set<Role> roles(@Nullable String header) {
    return header == null ? Role.all() : Set.of(Role.find(header).orElseThrow());
  }

  int port() {
    return server.actualPort();
  }

  Reply get(String path) {
    return send("GET", path, "", "");
  }

  /** Sends a request. Headers are names and values in turn. */
  Reply send(String method, String path, String type, String body, String... headers) {
    return send(method, path, type, body.getBytes(StandardCharsets.UTF_8), headers);
  }

  Reply send(String method, String path, String type, byte[] body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.actualPort() + "/api/v1" + path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofSeconds(30))
            .method(
                method,
                body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    if (!type.isEmpty()) {
      request.header("Content-Type", type);
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      return new Reply(client.send(request.build(), BodyHandlers.ofString()));
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    service.close();
    client.close();
    vertx.close().await();
  }

  record Reply(HttpResponse<String> response) {
    int status() {
      return response.statusCode();
    }

    io.vertx.core.json.JsonObject json() {
      return new io.vertx.core.json.JsonObject(response.body());
    }

    String header(String name) {
      return response.headers().firstValue(name).orElse("");
    }
  }

  /** Applies entries immediately. */
  private record MemoryGroup(CatalogMachine machine) implements ReplicaGroup {
    @Override
    public String name() {
      return "catalog";
    }

    @Override
    public CompletableFuture<Object> submit(byte[] entry) {
      return CompletableFuture.completedFuture(machine.apply(1, ByteBuffer.wrap(entry)));
    }

    @Override
    public Status status() {
      return new Status(true, true, true, "a", 1, 1, 1, List.of("a"), "", false);
    }

    @Override
    public CompletableFuture<Long> takeSnapshot() {
      return CompletableFuture.completedFuture(1L);
    }
  }
}
