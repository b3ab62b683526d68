package io.distric.verticle.bulk;

import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.verticle.instances.InstanceSubject;
import io.distric.verticle.login.NodeAccess;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.vertx.core.http.HttpServerRequest;
import java.time.InstantSource;
import java.util.List;

/** Starts, lists and runs the bulk actions of a namespace. */
public final class BulkSubject implements Subject {

  private final RunningNamespace namespace;
  private final BulkActions actions;
  private final ErasureActions erasures;

  public BulkSubject(
      RunningNamespace namespace,
      InstanceSubject instances,
      OtherCopies copies,
      ErasureBackup backup) {
    this.namespace = namespace;
    BulkCommands commands =
        new BulkCommands(
            namespace.queries,
            instances.instances(),
            instances.signals(),
            instances.deadLetters(),
            id -> namespace.activeCatalog().definitions(id));
    new BulkRunner(namespace, commands, instances::reasons).start(namespace.jobs);
    actions =
        new BulkActions(
            namespace.gateway,
            namespace.table,
            commands,
            new BulkFilterCheck(instances.filterNames(), namespace.queries, instances::reasons),
            namespace.partitions::engineTime);
    ErasureStores stores = new ErasureStores(namespace, copies);
    erasures = new ErasureActions(namespace, stores, instances.filterNames());
    new ErasureRunner(namespace, stores, instances.instances(), backup).start();
    new ErasureConfirmer(namespace, stores).start();
    new ErasureUpkeep(namespace, stores, InstantSource.system()).start();
  }

  @Override
  public List<Routes> routes() {
    return List.of(
        new BulkRoutes(
            actions,
            erasures,
            this::keyId,
            id -> namespace.activeCatalog().signals(id),
            namespace.reads),
        new ErasureRoutes(erasures, this::keyId, namespace.reads));
  }

  /** Returns the id of the access key of a request; empty if it has none. */
  private String keyId(HttpServerRequest request) {
    NodeAccess clients = namespace.clients;
    return clients
        .gate()
        .keyOf(request)
        .map(key -> clients.service().state().tokens().get(Sha256.hex(key)))
        .map(Token::id)
        .orElse("");
  }
}
