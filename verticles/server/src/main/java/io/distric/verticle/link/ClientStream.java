package io.distric.verticle.link;

import io.distric.access.NamespaceInfo;
import io.distric.config.ClusterConfig;
import io.distric.security.NodeTls;
import io.distric.verticle.link.names.ResolvedName;
import io.distric.verticle.node.FailureText;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gRPC stream to a coordinator. It is opened again when it breaks, or when nothing has arrived
 * for some time. Confined to the context that opened it.
 *
 * @param <Q> messages to the coordinator
 * @param <A> messages from the coordinator
 */
final class ClientStream<Q, A> {

  private static final Logger LOG = LoggerFactory.getLogger(ClientStream.class);
  private static final long RETRY_MILLIS = 200;
  private static final String NO_NAMESPACES =
      "the coordinator does not confirm the namespace; let the proxy pass the metadata";

  /** Short, because a refused retry shows that the process of the coordinator has stopped. */
  private static final long FIRST_RETRY_MILLIS = 10;

  /** A coordinator that does not hold a namespace rarely gets it. */
  private static final long ELSEWHERE_RETRY_MILLIS = 1000;

  private static final int ADDRESSES_MAX = 64;

  /** Coordinators send a message at least once a second. */
  static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  /** Longer than the usual time between two messages, also in an idle namespace. */
  private static final long DOUBT_NANOS = TimeUnit.MILLISECONDS.toNanos(1400);

  /** A process can accept a connection and never answer, for example while it is paused. */
  private static final long OPEN_SECONDS_MAX = 3;

  /** A longer time between two checks means that this process was paused. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Time after which a failed connection makes the stream resolve its host name again. */
  private static final long RESOLVE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Vertx vertx;
  private final @Nullable NodeTls tls;
  private final SocketAddress address;
  private final ResolvedName name;
  private final ServiceMethod<A, Q> method;
  private final String key;
  private final Listener<Q, A> listener;
  private Map<String, String> metadata = Map.of();
  private List<String> elsewhere = List.of();
  private GrpcClient client;
  private long clientCreatedAt = System.nanoTime();
  private @Nullable GrpcClientRequest<Q, A> request;
  private boolean connected;
  private boolean closed;
  private boolean refused;
  private String lastReason = "";
  private String denial = "";
  private long heardAt;
  private long doubtedAt;
  private long checkedAt = System.nanoTime();

  ClientStream(
      Vertx vertx,
      @Nullable NodeTls tls,
      SocketAddress address,
      ServiceMethod<A, Q> method,
      String key,
      Listener<Q, A> listener) {
    this.vertx = vertx;
    this.tls = tls;
    this.client = LinkOptions.client(vertx, tls);
    this.address = address;
    this.name = new ResolvedName(vertx, address.host());
    this.method = method;
    this.key = key;
    this.listener = listener;
  }

  /** The coordinator does not accept the key or the certificate of this node. */
  private static final class DeniedException extends IOException {
    private static final long serialVersionUID = 1;

    DeniedException(String reason) {
      super(reason);
    }
  }

  /** Other coordinators hold the namespace. */
  private static final class ElsewhereException extends IOException {
    private static final long serialVersionUID = 1;
    private final String holders;

    ElsewhereException(String reason, String holders) {
      super(reason);
      this.holders = holders;
    }

    List<String> addresses() {
      return Stream.of(holders.split(","))
          .filter(ClusterConfig::isAddress)
          .limit(ADDRESSES_MAX)
          .toList();
    }
  }

  /** Receives the messages of a stream. */
  interface Listener<Q, A> {
    /** The first message to the coordinator. */
    Q greeting();

    void received(A message);

    /** The stream broke: messages that were sent over it may be lost. */
    void broken();
  }

  /** Whether the coordinator has answered over the present connection. */
  boolean isConnected() {
    return connected;
  }

  /** Whether the machine of the coordinator refused the last connection: nothing listens there. */
  boolean isRefused() {
    return refused;
  }

  /** Why the coordinator did not admit this node at the last attempt; otherwise an empty text. */
  String denial() {
    return denial;
  }

  /** When the certificate for the next connection expires; 0 without TLS. */
  long certificateEnd() {
    return tls == null ? 0 : tls.certificateEnd();
  }

  /** The coordinators that the last attempt was told to use instead; usually none. */
  List<String> elsewhere() {
    return elsewhere;
  }

  /** Opens the stream, and sends metadata with each attempt. */
  void open(Map<String, String> fields) {
    metadata = Map.copyOf(fields);
    open();
  }

  void open() {
    if (closed) {
      return;
    }
    client
        .request(address, method)
        .timeout(OPEN_SECONDS_MAX, TimeUnit.SECONDS)
        .onSuccess(this::begin)
        .onFailure(this::openingFailed);
  }

  private void openingFailed(Throwable failure) {
    if (closed) {
      return;
    }
    if (failure instanceof TimeoutException
        || System.nanoTime() - clientCreatedAt > RESOLVE_NANOS) {
      // The client would wait for the same connection again, and it never resolves a name twice.
      use(LinkOptions.client(vertx, tls));
    }
    retry(failure, RETRY_MILLIS);
  }

  private void use(GrpcClient replacement) {
    client.close();
    client = replacement;
    clientCreatedAt = System.nanoTime();
  }

  private void begin(GrpcClientRequest<Q, A> opened) {
    if (closed) {
      opened.cancel();
      return;
    }
    request = opened;
    name.connected(opened.connection());
    heardAt = System.nanoTime();
    refused = false;
    if (!key.isEmpty()) {
      opened.headers().set("authorization", "Bearer " + key);
    }
    metadata.forEach(opened.headers()::set);
    opened.exceptionHandler(failure -> breakOff(opened, failure));
    opened
        .response()
        .onSuccess(response -> receive(opened, response))
        .onFailure(failure -> breakOff(opened, failure));
    opened.write(listener.greeting());
  }

  @SuppressWarnings("ReferenceEquality") // a late message of an earlier stream must not count
  private void receive(GrpcClientRequest<Q, A> opened, GrpcClientResponse<Q, A> response) {
    response.exceptionHandler(failure -> breakOff(opened, failure));
    response.endHandler(end -> breakOff(opened, refusal(response)));
    response.handler(
        message -> {
          if (request != opened) {
            return;
          }
          if (!connected && ignoresNamespace(response)) {
            breakOff(opened, new DeniedException(NO_NAMESPACES));
            opened.cancel();
            return;
          }
          heardAt = System.nanoTime();
          if (!connected) {
            denial = "";
            elsewhere = List.of();
            connected = true;
            LOG.info("Connected to coordinator {}", address);
          }
          listener.received(message);
        });
  }

  /** If a proxy drops the name, this worker would get the tasks of {@code default}. */
  private boolean ignoresNamespace(GrpcClientResponse<?, ?> response) {
    String wanted = metadata.getOrDefault(NamespaceStreams.NAME, NamespaceInfo.DEFAULT);
    return !wanted.equals(NamespaceInfo.DEFAULT)
        && !wanted.equals(response.headers().get(NamespaceStreams.NAME));
  }

  /** Why the coordinator ended the stream; null if it gave no reason. */
  private static @Nullable Throwable refusal(GrpcClientResponse<?, ?> response) {
    String reason = response.statusMessage();
    GrpcStatus status = response.status();
    if (status == GrpcStatus.UNAUTHENTICATED || status == GrpcStatus.PERMISSION_DENIED) {
      return new DeniedException(String.valueOf(reason));
    }
    if (status == GrpcStatus.NOT_FOUND) {
      return new DeniedException(String.valueOf(reason));
    }
    // A response without messages has its trailers among the headers.
    MultiMap fields =
        response.trailers() == null || response.trailers().isEmpty()
            ? response.headers()
            : response.trailers();
    String holders = fields.get(NamespaceStreams.COORDINATORS);
    if (holders != null) {
      return new ElsewhereException(String.valueOf(reason), holders);
    }
    return reason == null ? null : new IOException(reason);
  }

  /** Sends a message. Returns false if there is no connection. */
  boolean send(Q message) {
    GrpcClientRequest<Q, A> open = request;
    if (open == null || !connected) {
      return false;
    }
    open.write(message);
    return true;
  }

  /** Whether earlier messages wait for the network. */
  boolean isCongested() {
    GrpcClientRequest<Q, A> open = request;
    return open != null && open.writeQueueFull();
  }

  /** Closes the connection if nothing has arrived for too long. Call it several times a second. */
  void check() {
    long now = System.nanoTime();
    if (now - checkedAt > PAUSE_NANOS) {
      // This process was paused. Messages that arrived meanwhile are processed after this method.
      heardAt = now;
    }
    checkedAt = now;
    GrpcClientRequest<Q, A> open = request;
    if (open != null && now - heardAt > SILENCE_NANOS_MAX) {
      breakOff(open, null);
      // A new stream must not use the same connection: it may be dead without an error.
      open.connection().close();
    }
    if (!connected) {
      // A coordinator that refuses the stream keeps the connection, and may be the wrong one.
      followName();
    }
  }

  ResolvedName name() {
    return name;
  }

  /** Replaces the connection if its name has got another address. Call it while in doubt. */
  void followName() {
    name.ifMoved(
        () -> {
          if (!closed) {
            LOG.info("The name of coordinator {} has got another address", address);
            reopen();
            use(LinkOptions.client(vertx, tls));
          }
        });
  }

  /**
   * Finds a dead connection sooner than {@link #check}, at the cost of a handshake. After a short
   * silence, it pings the connection and opens a second one. If the second one opens first, it
   * replaces the old one. A coordinator that is only slow or paused answers the ping first.
   */
  void probe() {
    GrpcClientRequest<Q, A> doubted = request;
    long silentSince = heardAt;
    if (doubted == null
        || !connected
        || doubtedAt == silentSince
        || System.nanoTime() - silentSince < DOUBT_NANOS) {
      return;
    }
    doubtedAt = silentSince;
    Future<Buffer> ping = doubted.connection().ping(Buffer.buffer().appendLong(silentSince));
    GrpcClient second = LinkOptions.client(vertx, tls);
    second
        .request(address, method)
        .timeout(OPEN_SECONDS_MAX, TimeUnit.SECONDS)
        .onSuccess(GrpcClientRequest::cancel)
        .onComplete(
            opening -> {
              if (opening.failed() || closed || ping.succeeded() || heardAt != silentSince) {
                second.close();
              } else {
                breakOff(doubted, null);
                use(second);
              }
            });
  }

  /** Replaces the stream by a new one. */
  void reopen() {
    GrpcClientRequest<Q, A> open = request;
    if (open != null) {
      breakOff(open, null);
      open.cancel();
    }
  }

  void close() {
    closed = true;
    GrpcClientRequest<Q, A> open = request;
    request = null;
    connected = false;
    if (open != null) {
      open.cancel();
    }
    client.close();
  }

  @SuppressWarnings("ReferenceEquality") // a later stream must not be affected
  private void breakOff(GrpcClientRequest<Q, A> broken, @Nullable Throwable failure) {
    if (request != broken) {
      return;
    }
    request = null;
    boolean broke = connected;
    if (broke) {
      LOG.info("The connection to coordinator {} broke, and is opened again", address);
      connected = false;
      listener.broken();
    }
    retry(failure, broke ? FIRST_RETRY_MILLIS : RETRY_MILLIS);
  }

  private void retry(@Nullable Throwable failure, long delayMillis) {
    String reason = reason(failure);
    if (!reason.isEmpty() && !reason.equals(lastReason)) {
      LOG.info("Connecting to coordinator {} failed, and is tried again: {}", address, reason);
    }
    lastReason = reason;
    denial = failure instanceof DeniedException ? reason : "";
    refused = failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
    elsewhere = failure instanceof ElsewhereException moved ? moved.addresses() : List.of();
    vertx.setTimer(elsewhere.isEmpty() ? delayMillis : ELSEWHERE_RETRY_MILLIS, timer -> open());
  }

  /** The first cause of a failure: TLS errors have their reason there. */
  private static String reason(@Nullable Throwable failure) {
    Throwable cause = failure;
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause == null ? "" : FailureText.of(cause);
  }
}
