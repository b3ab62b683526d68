package io.distric.security;

import java.time.Instant;

/**
 * A certificate that this node has refused. Its texts are short, and safe for logs.
 *
 * @param peer address from which the other side has connected, or the host to which this node has
 *     connected
 * @param name the names in the certificate, separated by commas
 * @param start when the certificate becomes valid
 * @param end when it expires, or an intermediate certificate does
 */
public record RefusedCertificate(
    String peer, NodePort port, String name, CertificateFault fault, Instant start, Instant end) {

  /** The last refusal of a certificate. */
  public record Last(RefusedCertificate certificate, Instant at) {}
}
