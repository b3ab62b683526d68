package io.distric.verticle.webhooks;

import io.distric.config.NodeConfig;
import io.distric.task.run.TaskRunner;
import io.distric.tracing.Tracing;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;

/** Lists, creates, deletes and sends the webhooks of a namespace. */
public record WebhookSubject(RunningNamespace namespace) implements Subject {

  private static final Duration PAUSE = Duration.ofMillis(500);

  @Override
  public List<Routes> routes() {
    return List.of(
        new WebhookRoutes(
            new Webhooks(
                namespace.gateway,
                namespace.config.webhook(),
                namespace.partitions.machine(ClusterTable.PARTITION).engine()::values,
                namespace.partitions.journals(),
                namespace.cursors,
                Objects.requireNonNull(namespace.tasks.find("http.post")))));
  }

  /** Begins to send, while this node leads the first partition. Closing stores the progress. */
  public void send() {
    NodeConfig config = namespace.config;
    var sender =
        new io.distric.webhook.Webhooks(
            config.webhook(),
            namespace.table,
            namespace.partitions.journals(),
            namespace.cursors,
            new TaskRunner(namespace.tasks, config.execute().resultBytesMax(), Tracing.OFF),
            InstantSource.system(),
            namespace.registry,
            namespace.jobs);
    namespace.jobs.onClose("webhooks", sender::close);
    namespace.jobs.every("webhooks", PAUSE, sender::check);
  }
}
