package io.distric.verticle.running;

import io.distric.config.NodeConfig;
import io.distric.source.SourcePackage;
import io.distric.task.run.TaskRegistry;
import io.distric.telemetry.Health;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.StoredData;
import io.distric.verticle.process.OpenResources;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of one namespace on this node that exist before its logs open.
 *
 * @param folder open, with its identity read; the caller closes it
 * @param resources gets all that is started
 * @param journals gets the journals, which open after the connections but close after them too
 */
public record Place(
    NodeConfig config,
    DataFolder folder,
    Health health,
    PrometheusMeterRegistry registry,
    TaskRegistry tasks,
    OpenResources resources,
    OpenResources journals) {

  private static final Logger LOG = LoggerFactory.getLogger(Place.class);

  /** Loads the task types of a namespace. */
  public static Place prepare(
      NodeConfig config,
      DataFolder folder,
      Health health,
      PrometheusMeterRegistry registry,
      OpenResources resources)
      throws IOException {
    TaskRegistry tasks = TaskRegistry.load(config, List.of(), StoredData.awaitsUpgrade(config));
    tasks.problems().forEach(LOG::warn);
    tasks.addSenders(SourcePackage.senders(config));
    resources.add("connections of tasks", tasks::closeSenders);
    tasks.followCommands(resources::add);
    OpenResources journals = new OpenResources();
    resources.add("journals", journals::close);
    return new Place(config, folder, health, registry, tasks, resources, journals);
  }
}
