package io.distric.conformance;

import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Stands between one worker and all coordinators. A {@link Wire} for each coordinator disturbs
 * connections, and behind it a {@link Relay} for each stream shows, drops and alters messages.
 * Thread-safe.
 */
final class Proxy implements AutoCloseable {

  private static final String UNAVAILABLE = "14";

  /**
   * The coordinator learns this late that the worker has left the stream. Otherwise, it would give
   * up a worker that needs a little longer for a new stream on a busy machine.
   */
  private static final Duration LINGER = Duration.ofSeconds(5);

  /**
   * A stream on which a coordinator has answered.
   *
   * @param greeting the first message of the worker
   * @param welcome the last one that the worker got
   */
  record Stream(Relay relay, Hello greeting, Welcome welcome) {}

  private final Vertx vertx;
  private final HttpClient client;
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<Wire> wires = new ArrayList<>();
  private final Traffic traffic = new Traffic();
  private final Map<Relay, Hello> greetings = new ConcurrentHashMap<>();
  private final Map<Relay, Welcome> welcomes = new ConcurrentHashMap<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private volatile BiConsumer<Integer, CoordinatorMessage.Builder> alteration = (_, _) -> {};
  private volatile Predicate<WorkerMessage> lostFromWorker = _ -> false;
  private volatile Duration lease = Coordinators.LEASE;
  private volatile Duration linger = LINGER;
  private volatile int bytesMax;
  private volatile boolean refusing;

  /** Opens a port for each of these ports of coordinators. */
  Proxy(Vertx vertx, List<Integer> ports) {
    this.vertx = vertx;
    HttpClientOptions options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false);
    // Broken connections are normal here, and Vert.x would log each one.
    this.client =
        vertx
            .httpClientBuilder()
            .with(options)
            .withConnectHandler(it -> it.exceptionHandler(_ -> {}))
            .build();
    for (int port : ports) {
      int coordinator = servers.size();
      HttpServer server = vertx.createHttpServer();
      server.requestHandler(request -> relay(request, coordinator, port)).exceptionHandler(_ -> {});
      server.connectionHandler(connection -> connection.exceptionHandler(_ -> {}));
      servers.add(server.listen(0, "127.0.0.1").await());
      wires.add(new Wire(server.actualPort()));
    }
  }

  /** The connections to each coordinator. */
  List<Wire> wires() {
    return List.copyOf(wires);
  }

  Traffic traffic() {
    return traffic;
  }

  /** The open streams on which a coordinator has answered. */
  List<Stream> streams() {
    List<Stream> streams = new ArrayList<>();
    welcomes.forEach(
        (relay, welcome) -> {
          Hello greeting = greetings.get(relay);
          if (relay.isOpen() && greeting != null) {
            streams.add(new Stream(relay, greeting, welcome));
          }
        });
    return streams;
  }

  /** Sends a message to the worker in the name of a coordinator. */
  void send(int coordinator, CoordinatorMessage.Builder message) {
    CoordinatorMessage built = message.build();
    traffic.add(coordinator, built);
    streams().stream()
        .map(Stream::relay)
        .filter(relay -> relay.coordinator() == coordinator)
        .forEach(relay -> relay.send(built));
  }

  /** Changes each message of a coordinator, whose index it also gets. An emptied one is dropped. */
  void alter(BiConsumer<Integer, CoordinatorMessage.Builder> change) {
    alteration = change;
  }

  /** Drops some messages of the worker. */
  void drop(Predicate<WorkerMessage> lost) {
    lostFromWorker = lost;
  }

  /** Resets each stream on which the worker sends more bytes from now on, as nginx does. */
  void limit(int bytes) {
    bytesMax = bytes;
  }

  /** 0 without a limit. */
  int bytesMax() {
    return bytesMax;
  }

  /** Lets the coordinators know at once when the worker leaves a stream. */
  void stopLingering() {
    linger = Duration.ofMillis(1);
  }

  Duration linger() {
    return linger;
  }

  /** Tells the worker another lease than the coordinators have. */
  void announce(Duration shorter) {
    lease = shorter;
  }

  /** Answers new streams as a coordinator that cannot check keys yet. */
  void refuse() {
    refusals.set(0);
    refusing = true;
  }

  /** Number of streams that were refused. */
  int refusals() {
    return refusals.get();
  }

  /** Makes the coordinators give no more tasks to a worker that is about to be killed. */
  void retire() {
    greetings.forEach(Relay::retire);
  }

  /** Ends all faults. */
  void repair() {
    alteration = (_, _) -> {};
    lostFromWorker = _ -> false;
    lease = Coordinators.LEASE;
    linger = LINGER;
    bytesMax = 0;
    refusing = false;
    wires.forEach(Wire::repair);
  }

  private void relay(HttpServerRequest request, int coordinator, int port) {
    greetings.keySet().removeIf(relay -> !relay.isOpen());
    welcomes.keySet().removeIf(relay -> !relay.isOpen());
    if (refusing) {
      refusals.incrementAndGet();
      request.response().putHeader("content-type", "application/grpc");
      request.response().putHeader("grpc-message", "this node cannot check the key yet");
      request.response().putHeader("grpc-status", UNAVAILABLE).end();
      return;
    }
    request.pause();
    // The worker can leave before the stream to the coordinator is open.
    Promise<Void> left = Promise.promise();
    request.exceptionHandler(_ -> left.tryComplete());
    request.response().closeHandler(_ -> left.tryComplete());
    Context context = vertx.getOrCreateContext();
    client
        .request(request.method(), port, "127.0.0.1", request.uri())
        .onSuccess(
            opened ->
                new Relay(this, coordinator, context, request.response(), opened)
                    .start(request, left.future()))
        .onFailure(_ -> request.response().reset());
  }

  /** Returns whether a message of the worker is passed on. */
  boolean fromWorker(Relay relay, WorkerMessage message, boolean first) {
    if (first) {
      greetings.put(relay, message.getHello());
    }
    boolean lost = lostFromWorker.test(message);
    traffic.add(relay.coordinator(), message);
    return !lost;
  }

  /** Returns what the worker gets for a message of a coordinator. */
  Optional<CoordinatorMessage> fromCoordinator(Relay relay, CoordinatorMessage message) {
    CoordinatorMessage.Builder changed = message.toBuilder();
    if (changed.hasWelcome()) {
      Welcome.Builder welcome = changed.getWelcomeBuilder().setLeaseMillis((int) lease.toMillis());
      for (int i = 0; i < wires.size(); i++) {
        if (welcome.containsCoordinators(Coordinators.name(i))) {
          welcome.putCoordinators(Coordinators.name(i), wires.get(i).address());
        }
      }
    }
    alteration.accept(relay.coordinator(), changed);
    if (changed.hasWelcome()) {
      welcomes.put(relay, changed.getWelcome());
    }
    traffic.add(relay.coordinator(), message);
    return Optional.of(changed.build()).filter(it -> it.getSerializedSize() > 0);
  }

  @Override
  public void close() {
    wires.forEach(Wire::close);
    servers.forEach(HttpServer::close);
    client.close();
  }
}
