package io.distric.verticle.ingest;

import io.distric.verticle.cluster.NamespaceDirectory.Holder;
import io.distric.verticle.entrance.Entrances;
import io.distric.verticle.entrance.Fronts;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.http.HttpPort;
import io.distric.verticle.http.OptionalTls;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.tcp.FramePort;
import io.distric.verticle.vertx.Drain;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import java.time.Duration;

/** The servers for clients on one event loop, for HTTP and TCP. All namespaces share them. */
public final class IngestVerticle extends VerticleBase {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Fronts fronts;
  private final int instance;
  private final ClientPorts ports;
  private final IngestSetup setup;
  private Entrances<IngestEntrance> entrances;
  private HttpPort http;
  private FramePort frames;

  /**
   * Creates a server that starts when it is deployed.
   *
   * @param instance number of this server, from 0
   * @param ports shared by the servers of a node
   * @param setup of the namespace {@code default}
   */
  @SuppressWarnings("NullAway.Init") // the servers come with start()
  public IngestVerticle(Fronts fronts, int instance, ClientPorts ports, IngestSetup setup) {
    this.fronts = fronts;
    this.instance = instance;
    this.ports = ports;
    this.setup = setup;
  }

  @Override
  public Future<?> start() {
    IngestEntrance ofDefault = new IngestEntrance(vertx, context, instance, setup);
    entrances = new Entrances<>(context, fronts.directory(), ofDefault);
    Handler<HttpConnection> tls = OptionalTls.of(vertx, setup.config(), setup.gate());
    http =
        new HttpPort(
            vertx,
            setup.config(),
            setup.gate(),
            fronts.http(vertx, entrances),
            connection -> {
              tls.handle(connection);
              ofDefault.openFastPath(connection);
            });
    frames = new FramePort(vertx, ofDefault.parts(), this::partsForFrames);
    // HTTP comes first, in case both have the same port.
    return http.open(ports.httpSocket(), "http.port").compose(open -> frames.open(ports));
  }

  private IngestParts partsForFrames(String namespace) throws Refused {
    IngestEntrance entrance = entrances.find(namespace, null);
    if (entrance == null) {
      throw new Refused(entrances.elsewhere(namespace, Holder::tcp));
    }
    return entrance.parts();
  }

  /** Returns the entrances of the namespaces, after the start. */
  public Entrances<IngestEntrance> entrances() {
    return entrances;
  }

  /** Returns the ports that are open. */
  public ClientPorts actualPorts() {
    return new ClientPorts(ports.host(), http.actualPort(), frames.actualPort(), ports.admin());
  }

  @Override
  public Future<?> stop() {
    Duration timeout = setup.config().http().drainTimeout();
    long deadline = System.nanoTime() + timeout.toNanos();
    return Drain.await(vertx, timeout, this::hasAnswered)
        .compose(done -> http.shutdown((deadline - System.nanoTime()) / NANOS_PER_MILLI));
  }

  /**
   * Refuses new messages on the fast path and over TCP. Returns whether the others have their
   * replies, because {@link HttpPort#shutdown} does not wait for them.
   */
  private boolean hasAnswered() {
    boolean httpAnswered = entrances.ofDefault().closeFastPath();
    boolean tcpAnswered = frames.close();
    return httpAnswered && tcpAnswered;
  }
}
