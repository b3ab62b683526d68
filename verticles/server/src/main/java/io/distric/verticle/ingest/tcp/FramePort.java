package io.distric.verticle.ingest.tcp;

import io.distric.access.Client;
import io.distric.api.ProblemCode;
import io.distric.config.NodeConfig;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.IngestLimits;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.MessageBody;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.vertx.ServerTls;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server for messages in frames over TCP, on one event loop. Messages are processed as over
 * HTTP, and share its limits. Confined to this event loop, except for {@link #actualPort}.
 */
public final class FramePort {

  private static final Logger LOG = LoggerFactory.getLogger(FramePort.class);
  private static final int SEND_BUFFER_BYTES = 64 << 10;
  private static final long SWEEP_MILLIS = 1000;

  /** Time in which a client can read an error before its connection is closed. */
  private static final long CLOSE_MILLIS = 1000;

  private static final int RETRY_SECONDS = 1;

  /** Maximum size of the messages of a connection that wait for their reply. */
  private static final long WAITING_BYTES_MAX = 1 << 20;

  private final Vertx vertx;
  private final IngestParts parts;
  private final Namespaces namespaces;
  private final NodeConfig config;
  private final Context context;
  private final FrameAnswers answers = new FrameAnswers();
  private final Set<FrameConnection> connections = new LinkedHashSet<>();
  private List<FrameConnection> unflushed = new ArrayList<>();
  private volatile @Nullable NetServer server;
  private boolean closing;

  /** Finds the parts of the namespaces on this event loop. */
  @FunctionalInterface
  public interface Namespaces {
    /** Returns the parts of a namespace. Throws if this node does not serve it. */
    IngestParts find(String name) throws Refused;
  }

  /**
   * Creates a port that is not open yet.
   *
   * @param parts of the namespace {@code default}
   */
  public FramePort(Vertx vertx, IngestParts parts, Namespaces namespaces) {
    this.namespaces = namespaces;
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.parts = parts;
    this.config = parts.config();
  }

  /** Opens the port, or a free one if it is in use. */
  public Future<?> open(ClientPorts ports) {
    long idleNanos = config.http().idleTimeout().toNanos();
    vertx.setPeriodic(
        SWEEP_MILLIS,
        timer -> List.copyOf(connections).forEach(each -> each.closeIfIdle(idleNanos)));
    return listen(ports)
        .recover(
            failure ->
                listen(ports.withFreeTcp())
                    .onSuccess(
                        opened ->
                            LOG.warn(
                                "Port {} cannot be bound for messages over TCP ({}), so that"
                                    + " clients have to connect to port {}; to choose another one,"
                                    + " set ports.tcp",
                                ports.tcp(),
                                failure.getMessage(),
                                opened.actualPort())));
  }

  private Future<NetServer> listen(ClientPorts ports) {
    NetServerOptions options =
        new NetServerOptions()
            .setTcpNoDelay(true)
            .setReuseAddress(true)
            // Otherwise the kernel buffers megabytes for a slow client before the node notices it.
            .setSendBufferSize(SEND_BUFFER_BYTES);
    if (config.http().tls()) {
      ServerTls.use(options, parts.gate().tls(), ClientAuth.REQUEST);
    }
    return vertx
        .createNetServer(options)
        .connectHandler(this::connected)
        .listen(ports.tcpSocket())
        .onSuccess(opened -> server = opened);
  }

  /** The port that is open, or 0. */
  public int actualPort() {
    NetServer opened = server;
    return opened == null ? 0 : opened.actualPort();
  }

  private void connected(NetSocket socket) {
    if (connections.size() >= config.http().connectionsMax()) {
      socket.close();
      return;
    }
    FrameConnection connection = new FrameConnection(socket, this, parts);
    connections.add(connection);
    connection.open();
  }

  void closed(FrameConnection connection) {
    connections.remove(connection);
  }

  /** Refuses new messages. Returns true if no message waits for its reply. */
  public boolean close() {
    closing = true;
    return connections.stream().noneMatch(FrameConnection::isWaiting);
  }

  /** Returns the name of the namespace that the credentials of a connection select. */
  String select(
      @Nullable String authorization,
      @Nullable String apiKey,
      NetSocket socket,
      @Nullable String chosen)
      throws Refused {
    return parts.gate().select(authorization, apiKey, socket::sslSession, chosen);
  }

  IngestParts partsOf(String namespace) throws Refused {
    return namespaces.find(namespace);
  }

  FrameAnswers answers() {
    return answers;
  }

  /** Finds the messages in a frame, and applies the limits of the client and the node. */
  MessageBody read(IngestParts target, Client client, byte[] bytes, MultiMap headers)
      throws Refused {
    if (closing) {
      throw new Refused(ProblemCode.NOT_READY.retry("the node is shutting down", RETRY_SECONDS));
    }
    MessageBody body =
        MessageBody.read(
            headers.get("content-type"),
            headers.get("content-encoding"),
            MessageHeaders.of(headers),
            bytes,
            bytes.length,
            config.ingest());
    Refused.ifPresent(target.limits().refusal(client, body.size()));
    target.meters().received(body.size(), bytes.length);
    return body;
  }

  /** Returns the maximum length of a body. */
  long bodyBytesMax() {
    return config.http().bodyBytesMax();
  }

  /**
   * Returns up to which size the messages of a connection can wait for their reply before the node
   * stops reading from it. All connections together use at most half of the limits, so that clients
   * are slowed down before messages are refused.
   */
  long waitingBytesMax(IngestParts target) {
    long all =
        Math.min(
            target.pending().memory().bytesMax(),
            config.ingest().inflightMax() * PendingTable.OVERHEAD);
    return Math.clamp(all / 2 / Math.max(1, connections.size()), 1, WAITING_BYTES_MAX);
  }

  /** See {@link IngestLimits#delayStream}. */
  boolean delay(IngestParts target, Runnable afterwards) {
    return target.limits().delayStream(vertx, afterwards);
  }

  /** Sends the answers of a connection at the end of this turn of the event loop. */
  void flushSoon(FrameConnection connection) {
    if (unflushed.isEmpty()) {
      context.runOnContext(end -> flush());
    }
    unflushed.add(connection);
  }

  private void flush() {
    List<FrameConnection> ready = unflushed;
    unflushed = new ArrayList<>();
    ready.forEach(FrameConnection::flush);
  }

  /** Closes a connection after its client had time to read the last answer. */
  void closeSoon(NetSocket socket) {
    vertx.setTimer(CLOSE_MILLIS, timer -> socket.close());
  }
}
