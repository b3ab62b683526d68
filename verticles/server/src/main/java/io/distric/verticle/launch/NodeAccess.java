package io.distric.verticle.launch;

import io.distric.access.Tickets;
import io.distric.catalog.keys.AccessService;
import io.distric.config.NodeConfig;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.login.Authentication;
import java.io.IOException;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the clients of all namespaces. Its data is in the catalog of {@code default}.
 *
 * @param service has the keys, logins and namespaces of the cluster
 * @param gate of the namespace {@code default}
 * @param key the key with all roles; empty if clients need none
 */
record NodeAccess(
    AccessService service,
    Tickets tickets,
    Authentication authentication,
    KeyGate gate,
    String key) {

  /**
   * Creates the parts, and starts single sign-on.
   *
   * @param key null if clients need none
   * @param engine of the namespace {@code default}
   */
  static NodeAccess open(@Nullable String key, NamespaceEngine engine) throws IOException {
    NodeConfig config = engine.config;
    AccessService access = engine.catalog.access();
    Tickets tickets =
        new Tickets(
            key == null ? "" : key,
            KeyGate.holder(key),
            access::state,
            access::isCurrent,
            InstantSource.system());
    Authentication authentication =
        new Authentication(config, key, engine.identity.clusterId(), access);
    engine.resources.add("single sign-on", authentication);
    KeyGate gate =
        new KeyGate(
            key,
            authentication,
            tickets,
            authentication.logins(),
            engine.cluster.tls(),
            config.ingest());
    return new NodeAccess(access, tickets, authentication, gate, key == null ? "" : key);
  }
}
