package io.distric.verticle.bulk;

import io.distric.verticle.instances.InstanceSubject;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.util.List;

/** Starts, lists and runs the bulk actions of a namespace. */
public final class BulkSubject implements Subject {

  private final RunningNamespace namespace;
  private final BulkActions actions;
  private final OtherActions others;

  public BulkSubject(RunningNamespace namespace, InstanceSubject instances, OtherActions others) {
    this.namespace = namespace;
    this.others = others;
    BulkCommands commands =
        new BulkCommands(
            namespace.queries,
            instances.instances(),
            instances.repairs(),
            instances.signals(),
            instances.deadLetters(),
            instances::latest);
    new BulkRunner(namespace, commands, instances::reasons).start(namespace.jobs);
    actions =
        new BulkActions(
            namespace.gateway,
            namespace.table,
            commands,
            new BulkFilterCheck(instances.filterNames(), namespace.queries, instances::reasons),
            namespace.partitions::engineTime);
  }

  @Override
  public List<Routes> routes() {
    return List.of(
        new BulkRoutes(
            actions,
            others,
            namespace.clients,
            id -> namespace.activeCatalog().signals(id),
            namespace.reads));
  }
}
