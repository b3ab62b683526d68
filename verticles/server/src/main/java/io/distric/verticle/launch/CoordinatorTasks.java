package io.distric.verticle.launch;

import io.distric.access.Client;
import io.distric.catalog.CatalogReference;
import io.distric.config.NodeConfig;
import io.distric.task.HideableTask;
import io.distric.tracing.Tracing;
import io.distric.verticle.catalog.DecisionTask;
import io.distric.verticle.execute.CoordinatorTaskVerticle;
import io.distric.verticle.facts.TableTask;
import io.distric.verticle.facts.Tables;
import io.distric.verticle.ingest.source.MessageSendTask;
import io.distric.verticle.ingest.source.SourceIngest;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.vertx.EventLoops;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Starts the task types that a coordinator runs itself, because they use or change the cluster. */
record CoordinatorTasks(
    NodeConfig config,
    EventLoops loops,
    OpenResources resources,
    MeterRegistry registry,
    Tracing tracing) {

  void start(String node, Tables tables, CatalogReference catalogs)
      throws IOException, InterruptedException {
    SourceIngest ingest =
        new SourceIngest(
            config, "workflows", Client.named(MessageSendTask.CLIENT, List.of()), true, registry);
    resources.add("ingest of workflows", loops.deploy(ingest));
    List<HideableTask> tasks = new ArrayList<>(TableTask.all(tables));
    tasks.add(new MessageSendTask(ingest));
    tasks.add(new DecisionTask(catalogs, InstantSource.system()));
    resources.add(
        "tasks of the coordinator",
        loops.deploy(
            new CoordinatorTaskVerticle(config, node, tasks, InstantSource.system(), tracing)));
  }
}
