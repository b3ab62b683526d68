package io.distric.security;

import io.distric.access.Client;
import io.distric.access.GrantedRole;
import io.distric.access.Role;
import io.distric.config.NodeConfig;
import io.distric.config.TlsConfig;
import io.distric.job.Jobs;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS for the connections of a node: its certificate, the authorities that it trusts, and the roles
 * of other nodes and of clients. Thread-safe.
 */
public final class NodeTls {

  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

  private static final Duration RENEWAL_PAUSE = Duration.ofSeconds(2);

  private final TlsConfig config;
  private final CertificateFiles files;

  private final List<ClientRole> clients;
  private final WorkerCertificates workers;
  private final Refusals refusals = new Refusals(InstantSource.system());

  /** Clients with a name that matches the pattern have the role. */
  private record ClientRole(GrantedRole role, String pattern) {}

  private NodeTls(TlsConfig config, CertificateFiles files, List<ClientRole> clients) {
    this.config = config;
    this.files = files;
    this.clients = clients;
    this.workers = new WorkerCertificates(config, InstantSource.system());
  }

  /**
   * Reads the certificates. Empty if the node does not use TLS.
   *
   * @throws IOException if a file is wrong, or if other machines could connect without TLS; the
   *     message is for the operator
   */
  public static Optional<NodeTls> open(NodeConfig config) throws IOException {
    if (config.tls().enabled()) {
      List<ClientRole> clients = clientRoles(config.tls().clientRoles());
      return Optional.of(new NodeTls(config.tls(), CertificateFiles.open(config.tls()), clients));
    }
    if (config.http().tls()) {
      throw new IOException(
          "http.tls needs a certificate; set tls.certificateFile, tls.keyFile, tls.authoritiesFile"
              + " and tls.coordinators");
    }
    requireProtected(config, "cluster.host", config.cluster().host());
    requireProtected(config, "replica.host", config.replica().host());
    requireProtected(config, "bus.host", config.bus().host());
    return Optional.empty();
  }

  /** A named role alone allows nothing, so it is probably a misspelt built-in one. */
  private static List<ClientRole> clientRoles(List<String> parts) throws IOException {
    List<ClientRole> clients = new ArrayList<>();
    for (String part : parts) {
      int equals = part.indexOf('=');
      GrantedRole role = GrantedRole.of(part.substring(0, Math.max(0, equals)).strip());
      if (!role.isValid()) {
        throw withoutRole(part);
      }
      clients.add(new ClientRole(role, part.substring(equals + 1).strip()));
    }
    if (!parts.isEmpty()
        && clients.stream().allMatch(each -> Role.find(each.role().role()).isEmpty())) {
      throw withoutRole(parts.getFirst());
    }
    for (ClientRole each : clients) {
      Role.confusion(each.role().role()).ifPresent(warning -> LOG.warn("tls.clients: {}", warning));
    }
    return clients;
  }

  private static IOException withoutRole(String part) {
    return new IOException(
        "tls.clients: '%s' does not begin with a role, as in client=*.apps.example.com; the roles"
                .formatted(part)
            + " are "
            + Role.words(Role.all())
            + ", and besides these your own names in lower case, each also as NAMESPACE/ROLE;"
            + " only viewer and operator can end with :hide-data");
  }

  /**
   * Checks that other machines cannot connect to an address without TLS, unless this is allowed.
   *
   * @param setting name of the setting that has the address
   * @throws IOException if they can; the message is for the operator
   */
  public static void requireProtected(NodeConfig config, String setting, String host)
      throws IOException {
    boolean open = !config.tls().enabled() && !config.cluster().insecure();
    if (open && !InetAddress.getByName(host).isLoopbackAddress()) {
      throw new IOException(
          ("%s = %s is not a loopback address, and connections between nodes have no TLS; set"
                  + " tls.certificateFile, tls.keyFile, tls.authoritiesFile and tls.coordinators,"
                  + " or cluster.insecure: true if everyone in the network is trusted")
              .formatted(setting, host));
    }
  }

  /** Adds a gauge with the time until the certificate of this node expires. */
  public void register(MeterRegistry registry, InstantSource clock) {
    Gauge.builder(
            Metrics.CERTIFICATE_EXPIRES,
            files,
            it -> Duration.between(clock.instant(), it.content().end()).toSeconds())
        .strongReference(true)
        .register(registry);
  }

  /** Starts a job that reads renewed files, also while no connection is opened. */
  public void followRenewals(Jobs jobs) {
    jobs.every("certificate", RENEWAL_PAUSE, files::content);
  }

  /** When the certificate of this node expires, in milliseconds since the epoch. Never blocks. */
  public long certificateEnd() {
    return files.known().end().toEpochMilli();
  }

  /** The certificates that this node has refused on the ports for nodes. */
  public Refusals refusals() {
    return refusals;
  }

  /** Knows which certificates of workers are revoked. */
  public WorkerCertificates workers() {
    return workers;
  }

  /** Reports that the names in the certificate of the other side do not allow its request. */
  public void refuseRole(@Nullable String peer, NodePort port, @Nullable SSLSession session) {
    List<X509Certificate> chain = chain(session);
    if (!chain.isEmpty()) {
      refusals.add(peer, port, chain, CertificateFault.WRONG_ROLE);
    }
  }

  /** Provides the certificate of this node. */
  public X509ExtendedKeyManager keyManager() {
    return new RenewedKeys(files);
  }

  /** Checks the certificates of other nodes. */
  public X509ExtendedTrustManager trustManager() {
    return new RenewedTrust(files);
  }

  /** Checks the certificates of other nodes, and adds refused ones to {@link #refusals}. */
  public X509ExtendedTrustManager trustManager(NodePort port) {
    return new ReportingTrust(trustManager(), port, refusals);
  }

  /**
   * Accepts only the certificates of coordinators and workers. It is for protocols that cannot
   * check the role after the handshake.
   */
  public X509TrustManager nodesOnlyTrustManager() {
    return new NodesOnlyTrust(trustManager(), config);
  }

  /**
   * Whether the other side of a connection is a coordinator.
   *
   * @param session session of the connection; null if it has no TLS
   */
  public boolean isCoordinator(@Nullable SSLSession session) {
    return CertificateNames.match(config.coordinatorNames(), names(session));
  }

  /**
   * Whether the other side of a connection may run tasks. Coordinators have workers, too.
   *
   * @param session session of the connection; null if it has no TLS
   */
  public boolean isWorker(@Nullable SSLSession session) {
    List<String> names =
        agent(session)
            .map(it -> List.of(it.name(), "urn:distric:worker:" + it.name()))
            .orElseGet(() -> names(session));
    return isCoordinator(session) || CertificateNames.match(config.workerNames(), names);
  }

  /** Returns the claims that the certificate of the other side fixes, if it is an agent. */
  public static Optional<AgentIdentity> agent(@Nullable SSLSession session) {
    return AgentIdentity.among(names(session));
  }

  /**
   * Returns the client on the other side of a connection, or null if its certificate gives it no
   * built-in role.
   *
   * @param session session of the connection; null if it has no TLS
   */
  public @Nullable Client client(@Nullable SSLSession session) {
    List<String> names = names(session);
    if (workers.isRevoked(session)) {
      return null;
    }
    if (CertificateNames.isAgent(names)) {
      return agent(session).filter(_ -> isWorker(session)).map(NodeTls::asClient).orElse(null);
    }
    List<String> roles = new ArrayList<>();
    // Sorted, because a renewed certificate can have the same names in another order.
    SortedSet<String> matching = new TreeSet<>();
    SortedSet<String> matchingInDefault = new TreeSet<>();
    for (ClientRole each : clients) {
      for (String name : names) {
        // A common name can be any text, also a reserved name. Stored signals separate
        // the name from the roles by line breaks.
        if (!Client.isReserved(name)
            && name.indexOf('\n') < 0
            && CertificateNames.match(List.of(each.pattern()), List.of(name))) {
          roles.add(each.role().word());
          if (Role.find(each.role().role()).isPresent()) {
            (each.role().isOfDefault() ? matchingInDefault : matching).add(name);
          }
        }
      }
    }
    // A further role in another namespace does not change the name of a client of default.
    SortedSet<String> chosen = matchingInDefault.isEmpty() ? matching : matchingInDefault;
    return chosen.isEmpty() ? null : Client.person(chosen.getFirst(), chosen.getFirst(), roles, "");
  }

  private static Client asClient(AgentIdentity agent) {
    GrantedRole role = new GrantedRole(agent.namespace(), Role.WORKER.word(), false);
    return Client.person(agent.name(), agent.name(), List.of(role.word()), "");
  }

  /** The names in the certificate of the other side. */
  public static List<String> names(@Nullable SSLSession session) {
    List<X509Certificate> chain = chain(session);
    return chain.isEmpty() ? List.of() : CertificateNames.of(chain.getFirst());
  }

  /**
   * When the certificate of the other side expires, in milliseconds since the epoch; 0 if it has
   * none.
   */
  public static long peerCertificateEnd(@Nullable SSLSession session) {
    List<X509Certificate> chain = chain(session);
    return chain.isEmpty() ? 0 : chain.getFirst().getNotAfter().toInstant().toEpochMilli();
  }

  static List<X509Certificate> chain(@Nullable SSLSession session) {
    if (session == null) {
      return List.of();
    }
    try {
      return Stream.of(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
    } catch (SSLPeerUnverifiedException anonymous) {
      return List.of();
    }
  }
}
