package io.distric.catalog.keys;

import io.distric.access.AuditRecord;
import io.distric.access.NamespaceInfo;
import io.distric.access.Token;
import io.distric.access.TokenChange;
import io.distric.api.Problem;
import io.distric.catalog.log.Author;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The access data of one namespace, which two logs hold. Thread-safe.
 *
 * @param cluster has the keys of all namespaces, the logins and the names of people
 * @param id id of the namespace; empty for {@code default}
 * @param own has the audit log and the proposals of the namespace
 */
public record NamespaceAccess(AccessService cluster, String name, String id, AccessService own) {

  private static final Logger LOG = LoggerFactory.getLogger(NamespaceAccess.class);

  /** Returns the access data of {@code default}, whose log is that of the cluster. */
  public static NamespaceAccess ofDefault(AccessService cluster) {
    return new NamespaceAccess(cluster, NamespaceInfo.DEFAULT, "", cluster);
  }

  /** Returns whether the namespace is {@code default}. */
  public boolean isDefault() {
    return id.isEmpty();
  }

  /** Returns the keys of the namespace. */
  public List<Token> keys() {
    return cluster.state().tokens().values().stream()
        .filter(token -> token.namespaceId().equals(id))
        .toList();
  }

  /** Returns the keys that its admins see and may revoke. For {@code default}, these are all. */
  public List<Token> administeredKeys() {
    return isDefault() ? List.copyOf(cluster.state().tokens().values()) : keys();
  }

  /**
   * Creates or revokes a key, and records this in the audit logs.
   *
   * @param namespace name of the key's namespace
   * @return the error if the change was not stored or its outcome is unknown; empty after a success
   */
  public Optional<Problem> changeKey(
      Author author, String namespace, String what, TokenChange change)
      throws InterruptedException {
    boolean plain = namespace.equals(NamespaceInfo.DEFAULT);
    Optional<Problem> problem =
        cluster.change(author, plain ? what : AuditRecord.inNamespace(namespace, 0, what), change);
    if (problem.isEmpty() && !isDefault()) {
      own.record(author, what)
          .ifPresent(
              cause ->
                  LOG.warn(
                      "The audit log of the namespace '{}' may lack the record '{}', which the"
                          + " audit log of the cluster has: {}",
                      name,
                      what,
                      cause.detail()));
    }
    return problem;
  }
}
