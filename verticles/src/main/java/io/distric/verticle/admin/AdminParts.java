package io.distric.verticle.admin;

import io.distric.access.Client;
import io.distric.api.ClusterCursors;
import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.command.Entry;
import io.distric.config.NodeConfig;
import io.distric.replica.ReplicaGroup;
import io.distric.storage.EventJournal;
import io.distric.telemetry.Health;
import io.distric.verticle.http.AuditLog;
import io.distric.verticle.stream.StreamParts;
import io.distric.workflow.InstanceQueries;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Services that the HTTP routes of a node use. All are thread-safe.
 *
 * @param config configuration of the node
 * @param clients returns the client that sent a request; null if its key is invalid
 * @param streamClients returns the client that opened a stream; null if its key has become invalid
 * @param unauthorized returns the error for requests without a valid key
 * @param audit writes the audit log
 * @param workflows returns the current definition of a workflow, and those of its child workflows;
 *     an empty list if there is no such workflow
 * @param signals returns the names of the signals for which the current version of a workflow waits
 * @param queries reads running and finished workflow instances
 * @param journals the event journal of each partition, in order
 * @param cursors writes the cursors that clients get
 * @param logs state of the replicated log of a partition. Does not block
 * @param cluster state of the cluster as this node sees it. Does not block
 * @param health health checks
 * @param registry metrics of the node
 * @param catalog adds the routes of the catalog
 */
public record AdminParts(
    NodeConfig config,
    Function<HttpServerRequest, @Nullable Client> clients,
    Function<HttpServerRequest, @Nullable Client> streamClients,
    Supplier<Problem> unauthorized,
    AuditLog audit,
    Function<String, List<Entry.Definition>> workflows,
    Function<String, Set<String>> signals,
    InstanceQueries queries,
    List<EventJournal> journals,
    ClusterCursors cursors,
    IntFunction<ReplicaGroup.Status> logs,
    Supplier<ClusterStatus> cluster,
    Health health,
    PrometheusMeterRegistry registry,
    Consumer<Router> catalog) {

  public AdminParts {
    journals = List.copyOf(journals);
  }

  StreamParts streams() {
    return new StreamParts(config, streamClients, queries, journals, cursors, logs, registry);
  }
}
