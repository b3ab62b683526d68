package io.distric.verticle.route;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.ClusterCursors;
import io.distric.api.ClusterStatus;
import io.distric.api.LiveEvent;
import io.distric.api.ProblemCode;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.config.NodeConfig.NamespacesConfig;
import io.distric.config.Scope;
import io.distric.config.ServerConfig;
import io.distric.config.StreamConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import io.distric.telemetry.Health;
import io.distric.verticle.backup.BackupFixture;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.gateway.PartitionLog;
import io.distric.verticle.http.Clients;
import io.distric.verticle.instances.InstanceFixture;
import io.distric.verticle.instances.InstanceRoutes;
import io.distric.verticle.members.MemberFixture;
import io.distric.verticle.monitoring.MonitoringRoutes;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.pauses.PauseFixture;
import io.distric.verticle.stream.EventReader;
import io.distric.verticle.stream.RawStream;
import io.distric.verticle.stream.StreamFixture;
import io.distric.verticle.stream.StreamReader;
import io.distric.verticle.workers.ConnectedWorkers;
import io.distric.verticle.workers.WorkerFixture;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the HTTP routes of a node on a free port, with fakes instead of storage. */
public final class AdminServer implements AutoCloseable {

  private static final String KEY = "dk_test";

  static final ClusterStatus.EngineLevel ENGINE_LEVEL =
      new ClusterStatus.EngineLevel(1, 1, List.of(), List.of());
  private static final String BY_REFERENCE = "by-reference";
  private static final int SEND_BUFFER = 32 * 1024;
  private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

  public final List<FakeJournal> journals;
  final FakeQueries queries = new FakeQueries();
  final Health health = new Health();
  final HttpClient client = HttpClient.newHttpClient();

  /** Names of the query parameters that handlers have read. */
  final Set<String> parametersRead = ConcurrentHashMap.newKeySet();

  private final Vertx vertx = Vertx.vertx();
  private final WebSocketClient streams =
      vertx.createWebSocketClient(new WebSocketClientOptions().setMaxFrameSize(1 << 20));
  private final PartitionGateway gateway;
  private final int port;

  /** Whether a leader confirms that the node has all entries. */
  public volatile boolean confirmed = true;

  private AdminServer(StreamConfig limits, List<FakeJournal> journals) {
    this(limits, journals, NodeConfig.defaults().http(), List.of());
  }

  private AdminServer(
      StreamConfig limits, List<FakeJournal> journals, ServerConfig http, List<Routes> others) {
    this.journals = journals;
    gateway =
        new PartitionGateway(
            vertx.eventBus(),
            journals.stream().map(this::log).toList(),
            new ClusterCursors("c1"),
            InstantSource.system());
    vertx.eventBus().registerCodec(new ByReference());
    ApiRouter routes = api(config(limits, http), others);
    HttpVerticle verticle = new HttpVerticle(routes, parametersRead, limits.frameBytesMax());
    port = vertx.deployVerticle(verticle).map(deployed -> verticle.port()).await();
  }

  public static AdminServer start(int partitions) {
    return start(partitions, NodeConfig.defaults().stream());
  }

  public static AdminServer start(int partitions, StreamConfig limits) {
    List<FakeJournal> journals =
        java.util.stream.IntStream.range(0, partitions).mapToObj(p -> new FakeJournal()).toList();
    return new AdminServer(limits, journals);
  }

  /** Starts a server that also has other routes. */
  public static AdminServer start(List<Routes> others) {
    NodeConfig plain = NodeConfig.defaults();
    return new AdminServer(plain.stream(), List.of(new FakeJournal()), plain.http(), others);
  }

  /** Starts a server with this idle time-out. */
  public static AdminServer start(Duration idleTimeout) {
    ServerConfig http =
        ConfigLoader.with(Map.of("http.idleTimeout", idleTimeout.toMillis() + "ms")).http();
    return new AdminServer(
        NodeConfig.defaults().stream(), List.of(new FakeJournal()), http, List.of());
  }

  /** Starts another server with the journals of this one. */
  public AdminServer restart() {
    close();
    return new AdminServer(NodeConfig.defaults().stream(), journals);
  }

  /** Stores and publishes events like the leader of a partition. */
  public void publish(EventBatch batch) {
    journals.get(batch.partition()).append(batch, List.of());
    vertx
        .eventBus()
        .publish(Addresses.EVENTS, batch, new DeliveryOptions().setCodecName(BY_REFERENCE));
  }

  /** Stores events without publishing them, like a follower. */
  public void replay(EventBatch batch) {
    journals.get(batch.partition()).append(batch, List.of());
  }

  /** Publishes that the log was replayed up to an index. */
  public void replayed(int partition, long index) {
    EventBatch nothing = new EventBatch(partition, index, List.of());
    vertx
        .eventBus()
        .publish(Addresses.EVENTS, nothing, new DeliveryOptions().setCodecName(BY_REFERENCE));
  }

  public void publish(LiveEvent event) {
    vertx
        .eventBus()
        .publish(Addresses.LIVE, event, new DeliveryOptions().setCodecName(BY_REFERENCE));
  }

  public HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return send("GET", path, KEY);
  }

  HttpResponse<String> send(String method, String path, String key)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .header("X-API-Key", key)
            .timeout(ANSWER_MAX)
            .build();
    return client.send(request, BodyHandlers.ofString());
  }

  /**
   * Opens a stream that can send frames of any length. The client is a field, because garbage
   * collection would close it and its streams.
   */
  public WebSocket rawStream() {
    WebSocketConnectOptions options =
        new WebSocketConnectOptions()
            .setHost("127.0.0.1")
            .setPort(port)
            .setURI("/api/v1/stream")
            .addHeader("X-API-Key", KEY);
    return streams.connect(options).await();
  }

  /** Opens a stream that can stop reading. */
  public RawStream rawSocket() throws IOException {
    return new RawStream(port, "X-API-Key: " + KEY + "\r\n");
  }

  /** Opens a stream of Server-Sent Events. Each header ends with a line break. */
  public EventReader events(String query, String... headers) throws IOException {
    return new EventReader(port, query, "X-API-Key: " + KEY + "\r\n" + String.join("", headers));
  }

  /** Waits until this number of streams is open. */
  public void awaitStreams(int count) throws IOException, InterruptedException {
    String line = "distric_streams_open " + count;
    long deadline = System.nanoTime() + ANSWER_MAX.toNanos();
    while (get("/metrics").body().lines().noneMatch(found -> found.startsWith(line))) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("never: " + line);
      }
    }
  }

  public StreamReader stream() {
    return StreamReader.open(client, URI.create("ws://127.0.0.1:" + port + "/api/v1/stream"), KEY);
  }

  @Override
  public void close() {
    vertx.close().await();
  }

  private static NodeConfig config(StreamConfig limits, ServerConfig http) {
    NodeConfig plain = NodeConfig.defaults();
    return new NodeConfig(
        plain.node(),
        http,
        plain.ports(),
        plain.ingest(),
        plain.evaluate(),
        plain.facts(),
        plain.coordinate(),
        plain.execute(),
        plain.secrets(),
        plain.proxy(),
        plain.replica(),
        plain.journal(),
        plain.history(),
        plain.backup(),
        plain.kafka(),
        plain.mqtt(),
        limits,
        plain.webhook(),
        plain.catalog(),
        plain.gossip(),
        plain.cluster(),
        plain.tls(),
        plain.console(),
        plain.oidc(),
        plain.bus(),
        plain.telemetry(),
        plain.tracing(),
        new NamespacesConfig("", ""),
        Scope.NODE,
        plain.retentionsSet(),
        plain.privateFiles());
  }

  private ApiRouter api(NodeConfig config, List<Routes> others) {
    Clients clients = request -> client(request.getHeader("X-API-Key"));
    List<Routes> routes = new ArrayList<>(routes(config, clients));
    routes.addAll(others);
    routes.add(AdminServer::bindTheRest);
    RequestGate gate =
        new RequestGate(
            clients,
            _ -> ProblemCode.UNAUTHORIZED.problem("the key is invalid"),
            (author, what) -> Optional.empty(),
            gateway::reach,
            ApiDocuments.operations());
    return new ApiRouter(gate, routes);
  }

  /** Returns the gateway of a node without partitions, which confirms each miss. */
  public static PartitionGateway gateway(Vertx vertx) {
    return new PartitionGateway(
        vertx.eventBus(), List.of(), new ClusterCursors("c1"), InstantSource.system());
  }

  /** The operations that a test does not need answer with status 404. */
  public static void bindTheRest(Handlers handlers) {
    handlers.missing().forEach(handlers::onFastPath);
  }

  private List<Routes> routes(NodeConfig config, Clients clients) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Supplier<ClusterStatus> status =
        () ->
            new ClusterStatus(
                "c1",
                7,
                List.of(),
                List.of(),
                ENGINE_LEVEL,
                Map.of(),
                List.of(),
                false,
                List.of(),
                ClusterStatus.Margin.UNKNOWN);
    BlockingReads reads = new BlockingReads(config.http().readsInflightMax());
    ConnectedWorkers workers = new ConnectedWorkers(config.coordinate().leaseDuration());
    workers.register(registry);
    InstanceRoutes reading = InstanceFixture.reading(gateway, queries, reads, workers, status);
    List<Routes> routes = new ArrayList<>(InstanceFixture.routes(gateway, queries, reads, reading));
    routes.addAll(WorkerFixture.routes(gateway, queries, reads, workers));
    routes.addAll(MemberFixture.routes(reads, workers, status));
    routes.add(new ApiDocuments(reads));
    routes.add(
        new MonitoringRoutes(health, registry, config.tracing(), reads, NamespaceMetrics.none())
            .forClients(clients));
    routes.add(PauseFixture.routes(gateway, queries, reads, reading));
    routes.add(BackupFixture.release(gateway, reads, status));
    routes.add(
        StreamFixture.streams(
            config,
            clients,
            queries,
            List.<EventJournal>copyOf(journals),
            new ClusterCursors("c1"),
            gateway,
            registry));
    return routes;
  }

  /** The name of a role is the key of a client with this role. {@link #KEY} has all roles. */
  private static @Nullable Client client(String key) {
    return KEY.equals(key)
        ? new Client("tester", Role.all())
        : Role.find(key).map(role -> new Client("tester", Set.of(role))).orElse(null);
  }

  private PartitionLog log(FakeJournal journal) {
    return new PartitionLog() {
      @Override
      public long applied() {
        return journal.lastIndex();
      }

      @Override
      public CompletableFuture<Void> catchUp() {
        return confirmed
            ? CompletableFuture.completedFuture(null)
            : CompletableFuture.failedFuture(new IllegalStateException("no leader"));
      }
    };
  }

  private static final class HttpVerticle extends VerticleBase {
    private final ApiRouter routes;
    private final Set<String> parametersRead;
    private final int frameBytesMax;
    private final AtomicReference<HttpServer> server = new AtomicReference<>();

    HttpVerticle(ApiRouter routes, Set<String> parametersRead, int frameBytesMax) {
      this.routes = routes;
      this.parametersRead = parametersRead;
      this.frameBytesMax = frameBytesMax;
    }

    int port() {
      return server.get().actualPort();
    }

    @Override
    public Future<?> start() {
      Router router = routes.create(vertx);
      HttpServerOptions options =
          new HttpServerOptions()
              .setHost("127.0.0.1")
              .setPort(0)
              .setHttp2ClearTextEnabled(false)
              .setSendBufferSize(SEND_BUFFER)
              .setMaxWebSocketFrameSize(frameBytesMax)
              .setMaxWebSocketMessageSize(frameBytesMax)
              .setWebSocketClosingTimeout(2);
      return vertx
          .createHttpServer(options)
          .requestHandler(request -> router.handle(new Recorded(request, parametersRead)))
          .listen()
          .onSuccess(server::set);
    }
  }

  /** A request that records which parameters are read. */
  private static final class Recorded extends HttpServerRequestWrapper {
    private final Set<String> parametersRead;

    Recorded(HttpServerRequest request, Set<String> parametersRead) {
      super((HttpServerRequestInternal) request);
      this.parametersRead = parametersRead;
    }

    @Override
    public String getParam(String name) {
      parametersRead.add(name);
      return super.getParam(name);
    }
  }

  private static final class ByReference implements MessageCodec<Object, Object> {
    @Override
    public void encodeToWire(Buffer buffer, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object decodeFromWire(int position, Buffer buffer) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object transform(Object value) {
      return value;
    }

    @Override
    public String name() {
      return BY_REFERENCE;
    }

    @Override
    public byte systemCodecID() {
      return -1;
    }
  }
}
