package io.distric.verticle.link;

import io.distric.access.Client;
import io.distric.access.NamespaceInfo;
import io.distric.access.Role;
import io.distric.access.VisibleText;
import io.distric.access.WorkerCertificate;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.cause.ReleasedTexts;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.security.AgentIdentity;
import io.distric.security.NodePort;
import io.distric.security.NodeTls;
import io.distric.verticle.refusal.GrpcResponses;
import io.vertx.core.MultiMap;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes may open a stream. Coordinators need the API key of the cluster. For workers,
 * an access key with the role {@code worker} is enough, and one of an admin too much. Confined to
 * the context of the link.
 */
final class Admission {

  private static final Client WITH_CLUSTER_KEY = new Client(Client.WITH_NODE_KEY, Role.all());

  private static final String REVOKED =
      ReleasedTexts.CERTIFICATE_REVOKED + "; create a new one, see docs/reference/hosts.md";

  private final String key;
  private final @Nullable NodeTls tls;
  private final boolean isSingle;
  private Predicate<UpgradeEntry> refuses = _ -> false;
  private Function<GrpcServerRequest<?, ?>, @Nullable Client> clients = request -> Client.UNCHECKED;

  /**
   * Creates an object that does not know the access keys yet.
   *
   * @param key API key of the cluster; empty: nodes need none
   * @param tls knows the roles of certificates; null: connections have no TLS
   * @param isSingle whether this node belongs to no cluster
   */
  Admission(String key, @Nullable NodeTls tls, boolean isSingle) {
    this.isSingle = isSingle;
    this.key = key;
    this.tls = tls;
  }

  /**
   * Sets the function that finds the client of a request. It returns null if the key is invalid,
   * and {@link Client#UNCHECKED} if this is not known at the moment.
   */
  void identifyBy(Function<GrpcServerRequest<?, ?>, @Nullable Client> identify) {
    clients = identify;
  }

  void judgeBy(Predicate<UpgradeEntry> test) {
    refuses = test;
  }

  /** Serves a coordinator, or refuses the request. */
  void ifCoordinator(GrpcServerRequest<?, ?> request, Runnable serve) {
    SSLSession session = request.connection().sslSession();
    if (tls != null && !tls.isCoordinator(session)) {
      refuse(request, session, "tls.coordinators");
    } else if (hasClusterKey(request)) {
      serve.run();
    } else {
      GrpcResponses.end(
          request.response(),
          GrpcStatus.UNAUTHENTICATED,
          "the API keys differ; set the same http.key on all coordinators");
    }
  }

  /** Passes a worker on to the streams, or refuses the request. */
  void ifWorker(
      GrpcServerRequest<WorkerMessage, CoordinatorMessage> request,
      LongSupplier bytesRead,
      WorkerStreams streams) {
    if (!acceptsCertificate(request)) {
      return;
    }
    Client client = worker(request);
    SSLSession session = request.connection().sslSession();
    WorkerCertificate certificate =
        tls == null ? WorkerCertificate.NONE : tls.workers().note(session);
    Optional<String> delay = tls == null ? Optional.empty() : tls.workers().delay(certificate);
    Problem refusal =
        delay.isPresent() ? ProblemCode.NOT_READY.retry(delay.get(), 1) : refusal(client);
    if (refusal == null) {
      Client worker = Objects.requireNonNull(client);
      WorkerScope.Rights rights =
          new WorkerScope.Rights(
              hasAdminKey(request, worker),
              tls == null ? _ -> true : tls.workers().hosts(session),
              fault -> refuses.test(fault));
      streams.accept(
          request,
          bytesRead,
          new WorkerScope(worker, certificate, NodeTls.agent(session).orElse(null), rights),
          () -> !closeIfExpired(request) && isRevoked(request));
    } else {
      GrpcResponses.problem(request.response(), refusal);
    }
  }

  /**
   * Coordinators have the key anyway. A program on the machine of a single node may use it too,
   * because the test nodes of the libraries have only this key.
   */
  private boolean hasAdminKey(GrpcServerRequest<?, ?> request, Client client) {
    String node = request.headers().get(NamespaceStreams.NODE);
    String peer = request.connection().remoteAddress().hostAddress();
    boolean isAllowed =
        node == null
            ? isSingle && InetAddress.ofLiteral(peer).isLoopbackAddress()
            : node.equals(NamespaceStreams.COORDINATOR);
    return !key.isEmpty()
        && !isAllowed
        && sendsKey(request.headers())
        && client.roles().contains(Role.ADMIN);
  }

  private static boolean sendsKey(MultiMap headers) {
    return headers.contains("authorization") || headers.contains("x-api-key");
  }

  /** Returns whether the certificate of a worker is accepted. Otherwise refuses the request. */
  boolean acceptsCertificate(GrpcServerRequest<?, ?> request) {
    SSLSession session = request.connection().sslSession();
    if (tls == null) {
      return true;
    }
    if (!tls.isWorker(session)) {
      refuse(request, session, "tls.workers");
      return false;
    }
    Optional<String> refusal =
        tls.workers().isRevoked(session)
            ? Optional.of(REVOKED)
            : NodeTls.agent(session).flatMap(agent -> refusalOfAgent(agent, request.headers()));
    if (refusal.isEmpty() && tls.workers().isExpiredAgent(session)) {
      refusal = Optional.of("the certificate has expired; renew it, see docs/operate/tls.md");
    }
    refusal.ifPresent(
        why -> GrpcResponses.end(request.response(), GrpcStatus.PERMISSION_DENIED, why));
    return refusal.isEmpty();
  }

  /** A key would take the place of the certificate, and could lead into another namespace. */
  private static Optional<String> refusalOfAgent(AgentIdentity agent, MultiMap headers) {
    if (sendsKey(headers)) {
      return Optional.of(
          "an agent has the rights of its certificate, and cannot use a key; remove http.key");
    }
    String named =
        Objects.requireNonNullElse(headers.get(NamespaceStreams.NAME), NamespaceInfo.DEFAULT);
    return named.equals(agent.namespace())
        ? Optional.empty()
        : Optional.of(
            "the certificate is for the namespace '%s', not for '%s'; correct cluster.namespace"
                .formatted(agent.namespace(), VisibleText.of(named)));
  }

  private @Nullable Client worker(GrpcServerRequest<?, ?> request) {
    if (request.headers().contains(NamespaceStreams.ID) && hasClusterKey(request)) {
      return WITH_CLUSTER_KEY;
    }
    Client client = clients.apply(request);
    // Only the gate knows which namespace this is, and which one a key belongs to.
    boolean forGate =
        request.headers().contains(NamespaceStreams.NAME) || (client != null && client.isOutside());
    return hasClusterKey(request) && !forGate ? WITH_CLUSTER_KEY : client;
  }

  private static @Nullable Problem refusal(@Nullable Client client) {
    return client == null
        ? ProblemCode.UNAUTHORIZED.problem(
            "the worker has no valid key; create one with 'distric token create NAME --role"
                + " worker', and set it as DISTRIC_KEY for a library or as http.key for 'distric"
                + " worker', or send it in the header authorization: Bearer KEY")
        : client.refusal(client.has(Role.WORKERS) ? Role.WORKERS : Set.of(Role.WORKER));
  }

  /** Gives no refusal: the agent may have renewed files, which only a new connection uses. */
  private boolean closeIfExpired(GrpcServerRequest<?, ?> request) {
    SSLSession session = request.connection().sslSession();
    if (tls == null || !tls.workers().isExpiredAgent(session)) {
      return false;
    }
    request.connection().close();
    return true;
  }

  /** Returns whether the key or the certificate of an open stream has become invalid. */
  private boolean isRevoked(GrpcServerRequest<?, ?> request) {
    return (tls != null && tls.workers().isRevoked(request.connection().sslSession()))
        || !Client.isStillValid(worker(request));
  }

  private void refuse(
      GrpcServerRequest<?, ?> request, @Nullable SSLSession session, String setting) {
    String peer = request.connection().remoteAddress().hostAddress();
    Objects.requireNonNull(tls).refuseRole(peer, NodePort.GRPC, session);
    GrpcResponses.end(
        request.response(),
        GrpcStatus.PERMISSION_DENIED,
        "the certificate has the names %s, but %s of the coordinator has none of them; add one"
            .formatted(NodeTls.names(session), setting));
  }

  boolean hasClusterKey(GrpcServerRequest<?, ?> request) {
    byte[] sent =
        String.valueOf(request.headers().get("authorization")).getBytes(StandardCharsets.UTF_8);
    byte[] wanted = ("Bearer " + key).getBytes(StandardCharsets.UTF_8);
    return key.isEmpty() || MessageDigest.isEqual(sent, wanted);
  }
}
