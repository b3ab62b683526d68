package io.distric.access;

/**
 * The certificate with which a worker has connected.
 *
 * @param name name by which it is revoked, in lower case
 * @param issuedAt milliseconds since the epoch
 */
public record WorkerCertificate(Kind kind, String name, long issuedAt) {

  /** For a connection without TLS. */
  public static final WorkerCertificate NONE = new WorkerCertificate(Kind.WORKER, "", 0);

  /** The kind of node that has the certificate. */
  public enum Kind {
    COORDINATOR,
    WORKER,
    AGENT
  }

  /** Returns whether it fixes the name, the labels and the task types of the worker. */
  public boolean isAgent() {
    return kind == Kind.AGENT;
  }
}
