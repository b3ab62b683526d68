package io.distric.security;

import io.distric.access.VisibleText;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and logs the certificates that this node has refused. Thread-safe.
 *
 * <p>Everyone who reaches a port can send a certificate, and refused nodes try again several times
 * a second. So the list, its texts and the lines of the log are limited.
 */
public final class Refusals {

  /** Maximum number of entries, and of log lines within {@link #RETENTION}. */
  static final int ENTRIES_MAX = 50;

  /** An entry stays for this time after its last refusal, and is logged once in this time. */
  static final Duration RETENTION = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
  private static final int TEXT_CHARS_MAX = 253;
  private static final ScopedValue<String> PEER = ScopedValue.newInstance();

  private final InstantSource clock;
  private final SequencedMap<RefusedCertificate, Instant> refusedAt = new LinkedHashMap<>();
  private final Map<RefusedCertificate, Instant> loggedAt = new HashMap<>();

  Refusals(InstantSource clock) {
    this.clock = clock;
  }

  /** Runs a step of a handshake for a server whose engines do not know the other side. */
  public static void withPeer(String peer, Runnable step) {
    ScopedValue.where(PEER, peer).run(step);
  }

  static @Nullable String peer(SSLEngine engine) {
    return PEER.isBound() ? PEER.get() : engine.getPeerHost();
  }

  /** Returns the refused certificates, the most recent one first. */
  public synchronized List<RefusedCertificate.Last> list() {
    forgetOld();
    return refusedAt.reversed().entrySet().stream()
        .map(entry -> new RefusedCertificate.Last(entry.getKey(), entry.getValue()))
        .toList();
  }

  void add(
      @Nullable String peer, NodePort port, List<X509Certificate> chain, CertificateFault why) {
    X509Certificate own = chain.getFirst();
    Instant start = own.getNotBefore().toInstant();
    add(
        new RefusedCertificate(
            text(peer), port, name(own), why, start, CertificateFiles.end(chain)));
  }

  synchronized void add(RefusedCertificate refused) {
    forgetOld();
    Instant now = clock.instant();
    refusedAt.putLast(refused, now);
    if (refusedAt.size() > ENTRIES_MAX) {
      refusedAt.remove(leastUseful());
    }
    // Certificates that anyone can create leave room in the log for those of the cluster.
    int linesMax =
        refused.fault() == CertificateFault.UNKNOWN_AUTHORITY ? ENTRIES_MAX / 2 : ENTRIES_MAX;
    if (loggedAt.size() < linesMax && loggedAt.putIfAbsent(refused, now) == null) {
      LOG.warn(
          "Refused the certificate '{}' of {} on the {} port, valid from {} to {}: {}; {}",
          refused.name(),
          refused.peer(),
          refused.port().word(),
          refused.start(),
          refused.end(),
          refused.fault().cause(),
          refused.fault().advice());
    }
  }

  /** Certificates that anyone can create must not replace those of the cluster's authority. */
  private RefusedCertificate leastUseful() {
    return refusedAt.keySet().stream()
        .filter(each -> each.fault() == CertificateFault.UNKNOWN_AUTHORITY)
        .findFirst()
        .orElse(refusedAt.firstEntry().getKey());
  }

  /**
   * Removes the entries that a valid certificate has replaced. Roles are checked after the
   * handshake, and the names of a client are not compared with its address.
   */
  synchronized void accepted(@Nullable String peer, X509Certificate certificate) {
    refusedAt
        .keySet()
        .removeIf(
            each ->
                each.fault() != CertificateFault.WRONG_ROLE
                    && each.peer().equals(text(peer))
                    && each.name().equals(name(certificate))
                    && (each.fault() != CertificateFault.WRONG_NAME
                        || !each.start().equals(certificate.getNotBefore().toInstant())));
  }

  private void forgetOld() {
    Instant oldest = clock.instant().minus(RETENTION);
    refusedAt.values().removeIf(oldest::isAfter);
    loggedAt.values().removeIf(oldest::isAfter);
  }

  private static String name(X509Certificate certificate) {
    return text(String.join(", ", CertificateNames.of(certificate)));
  }

  private static String text(@Nullable String sent) {
    String visible = VisibleText.of(Objects.requireNonNullElse(sent, "an unknown address"));
    int[] start = visible.codePoints().limit(TEXT_CHARS_MAX).toArray();
    return new String(start, 0, start.length);
  }
}
