package io.distric.verticle.login;

import io.distric.access.Tickets;
import io.distric.catalog.keys.AccessService;
import io.distric.config.NodeConfig;
import io.distric.security.NodeTls;
import io.distric.verticle.http.KeyGate;
import java.io.IOException;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the clients of a namespace. The data for this is in the catalog of {@code default}.
 *
 * @param service has the keys, logins and namespaces of the cluster
 * @param gate admits only the clients of the namespace
 * @param key the key with all roles; empty if clients need none
 */
public record NodeAccess(
    AccessService service,
    Tickets tickets,
    Authentication authentication,
    KeyGate gate,
    String key) {

  /**
   * Creates the parts for {@code default}, and starts single sign-on. The caller closes {@link
   * #authentication}.
   *
   * @param key null if clients need none
   * @param tls null if connections have no TLS
   */
  public static NodeAccess open(
      @Nullable String key,
      NodeConfig config,
      String clusterId,
      AccessService access,
      @Nullable NodeTls tls)
      throws IOException {
    String text = key == null ? "" : key;
    Tickets tickets =
        new Tickets(
            text, KeyGate.holder(key), access::state, access::isCurrent, InstantSource.system());
    Authentication authentication = new Authentication(config, key, clusterId, access);
    KeyGate gate =
        new KeyGate(key, authentication, tickets, authentication.logins(), tls, config.ingest());
    return new NodeAccess(access, tickets, authentication, gate, text);
  }

  /** Returns these parts with the gate of the namespace that has a configuration. */
  public NodeAccess forNamespace(NodeConfig config) {
    KeyGate own = gate.forNamespace(config.scope().name(), config.scope().id(), config.ingest());
    return new NodeAccess(service, tickets, authentication, own, key);
  }
}
