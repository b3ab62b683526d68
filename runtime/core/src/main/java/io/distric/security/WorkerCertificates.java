package io.distric.security;

import io.distric.access.Revocations;
import io.distric.access.WorkerCertificate;
import io.distric.config.TlsConfig;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Compares the certificates of workers with the revocations of the cluster. It gets the session of
 * a connection, because a trust manager sees neither open nor resumed sessions. Thread-safe.
 */
public final class WorkerCertificates {

  /** Beginning of the common name of the authority that {@code distric cluster init} creates. */
  public static final String OWN_AUTHORITY = "DistriC authority ";

  /** Its certificates begin before their creation, because the clock of a host can be late. */
  public static final Duration BACKDATED = Duration.ofHours(1);

  private static final Pattern HOST_URI =
      Pattern.compile("urn:distric:(?:coordinator|worker|agent):([^?]+).*");

  private final TlsConfig config;
  private final InstantSource clock;

  /** The newest certificate of each name that has connected since the start, in any namespace. */
  private final Map<String, WorkerCertificate> seen = new ConcurrentHashMap<>();

  private volatile Source source = new Source(() -> Revocations.NONE, () -> false);

  /**
   * The replicated state of the cluster. No function blocks.
   *
   * @param hasCaughtUp whether this node has the revocations from before its start
   */
  public record Source(Supplier<Revocations> revocations, BooleanSupplier hasCaughtUp) {}

  WorkerCertificates(TlsConfig config, InstantSource clock) {
    this.config = config;
    this.clock = clock;
  }

  /** Begins to use the state of the cluster. Until then, only coordinators are admitted. */
  public void follow(Source opened) {
    source = opened;
  }

  /** Describes the certificate of a worker that connects, and remembers it for {@link #seen}. */
  public WorkerCertificate note(@Nullable SSLSession session) {
    List<String> names = NodeTls.names(session);
    if (names.isEmpty()) {
      return WorkerCertificate.NONE;
    }
    String name = names.stream().filter(AgentIdentity::isUri).findFirst().orElse(names.getFirst());
    WorkerCertificate found =
        new WorkerCertificate(kind(names), plainName(name), issuedAt(session));
    if (seen.size() >= Revocations.NAMES_MAX) {
      seen.clear();
    }
    seen.merge(found.name(), found, (a, b) -> a.issuedAt() > b.issuedAt() ? a : b);
    return found;
  }

  /** Returns the newest certificate with a name that has connected to this node. */
  public Optional<WorkerCertificate> seen(String name) {
    return Optional.ofNullable(seen.get(name));
  }

  /** Returns why this node cannot admit a worker yet. */
  public Optional<String> delay(WorkerCertificate certificate) {
    if (!source.hasCaughtUp.getAsBoolean()
        && certificate.kind() != WorkerCertificate.Kind.COORDINATOR) {
      return Optional.of(
          "the coordinator is starting, and does not know the revoked certificates yet; try again");
    }
    return Optional.empty();
  }

  /**
   * Returns whether the certificate of the other side is revoked. That of a coordinator never is.
   */
  public boolean isRevoked(@Nullable SSLSession session) {
    Revocations revocations = source.revocations.get();
    if (revocations.isEmpty()) {
      return false;
    }
    List<String> names = NodeTls.names(session);
    return kind(names) != WorkerCertificate.Kind.COORDINATOR
        && names.stream()
            .anyMatch(name -> revocations.includes(plainName(name), issuedAt(session)));
  }

  /** Returns whether {@code tls.disconnectExpiredAgents} shuts out the other side. */
  public boolean isExpiredAgent(@Nullable SSLSession session) {
    return config.disconnectExpiredAgents()
        && NodeTls.peerCertificateEnd(session) < clock.millis()
        && CertificateNames.isAgent(NodeTls.names(session));
  }

  /** Returns a test for the label {@code host} of the other side. Coordinators may have any. */
  public Predicate<String> hosts(@Nullable SSLSession session) {
    List<String> names = NodeTls.names(session);
    List<String> own = names.stream().map(WorkerCertificates::plainName).toList();
    return kind(names) == WorkerCertificate.Kind.COORDINATOR
        ? _ -> true
        : host -> CertificateNames.match(own, List.of(host));
  }

  /** Returns a name as revocations have it: in lower case, and only the host of our own URIs. */
  public static String plainName(String name) {
    String lower = name.strip().toLowerCase(Locale.ROOT);
    Matcher uri = HOST_URI.matcher(lower);
    String plain = uri.matches() ? uri.group(1) : lower;
    return plain.endsWith(".") ? plain.substring(0, plain.length() - 1) : plain;
  }

  private WorkerCertificate.Kind kind(List<String> names) {
    if (CertificateNames.isAgent(names)) {
      return WorkerCertificate.Kind.AGENT;
    }
    return CertificateNames.match(config.coordinatorNames(), names)
        ? WorkerCertificate.Kind.COORDINATOR
        : WorkerCertificate.Kind.WORKER;
  }

  private static long issuedAt(@Nullable SSLSession session) {
    X509Certificate certificate = NodeTls.chain(session).getFirst();
    boolean own = certificate.getIssuerX500Principal().getName().contains("CN=" + OWN_AUTHORITY);
    return certificate
        .getNotBefore()
        .toInstant()
        .plus(own ? BACKDATED : Duration.ZERO)
        .toEpochMilli();
  }
}
