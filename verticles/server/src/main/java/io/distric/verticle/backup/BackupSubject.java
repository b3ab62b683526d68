package io.distric.verticle.backup;

import io.distric.backup.store.ClusterBackups;
import io.distric.facts.FactsLog;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Writes the backups of a namespace, and ends its hold after a restore. */
public final class BackupSubject implements Subject {

  private final RunningNamespace namespace;
  private final NamespaceBackups others;
  private final NodeBackup backup;
  private final OldCopies oldCopies;

  public BackupSubject(RunningNamespace namespace, FactsLog facts, NamespaceBackups others) {
    this.namespace = namespace;
    this.others = others;
    this.backup = new NodeBackup(namespace, facts, others);
    this.oldCopies = new OldCopies(namespace, others);
  }

  /** Returns the backups of the cluster; empty until it uses the target of this node. */
  public Optional<ClusterBackups> own() {
    return others.own();
  }

  public OldCopies oldCopies() {
    return oldCopies;
  }

  @Override
  public List<Routes> routes() {
    return List.of(
        new BackupRoutes(backup, namespace.clients.gate()::keyOf),
        new ReleaseRoute(
            new ClusterHold(namespace.gateway, namespace::reportedStatus), namespace.reads));
  }

  /** Starts the scheduled backups of the cluster, if it has a target. Only for {@code default}. */
  public void schedule() throws IOException {
    if (namespace.config.backup().enabled()) {
      new ScheduledBackups(namespace, backup, others).start();
    }
  }

  /** Lets a backup of the cluster take this namespace from this node. */
  public void offerToCluster() {
    namespace.resources.add("backups", others.add(namespace.config.scope().id(), backup));
  }
}
