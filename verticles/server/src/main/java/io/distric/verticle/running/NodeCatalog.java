package io.distric.verticle.running;

import io.distric.catalog.CatalogService;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.tasks.TaskTypeWatch;
import io.distric.job.Jobs;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.distric.replica.supervision.Replicas;
import io.distric.task.run.TaskRegistry;
import io.distric.verticle.cluster.ClusterUpgrade;
import io.distric.verticle.vertx.EventLoops;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** Opens the catalog of a namespace, with the task types that it checks workflows against. */
record NodeCatalog(Place place, Jobs jobs, EventLoops loops) {

  CatalogService open(
      CatalogMachine machine, Replicas replicas, ClusterUpgrade upgrade, DataMeaning meaning) {
    TaskRegistry tasks = place.tasks();
    EventBus bus = loops.vertx().eventBus();
    Duration lease = place.config().coordinate().leaseDuration();
    String node = place.folder().identity().nodeId();
    OfferedTypes types = new OfferedTypes(node, tasks, lease, followTypes(tasks, lease));
    bus.<WorkerHello>localConsumer(Addresses.WORKERS, hello -> types.onHeartbeat(hello.body()));
    CatalogService catalog =
        new CatalogService(
            machine,
            replicas.group("catalog"),
            types,
            upgrade::highestLevel,
            meaning::get,
            place.config(),
            InstantSource.system(),
            _ -> jobs.changed(),
            place.registry());
    place.resources().add("catalog", catalog);
    meaning.start(jobs, catalog);
    new TaskTypeWatch(types, () -> catalog.reference().get().model()).start(jobs);
    return catalog;
  }

  private KnownTypes followTypes(TaskRegistry tasks, Duration lease) {
    KnownTypes known = new KnownTypes(tasks, lease, System::nanoTime);
    Vertx vertx = loops.vertx();
    vertx.runOnContext(
        event -> {
          vertx
              .eventBus()
              .<WorkerHello>localConsumer(
                  Addresses.WORKERS, hello -> known.onHeartbeat(hello.body()));
          vertx.setPeriodic(TimeUnit.SECONDS.toMillis(1), timer -> known.removeSilent());
        });
    return known;
  }
}
