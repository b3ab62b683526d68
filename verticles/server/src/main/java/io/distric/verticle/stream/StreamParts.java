package io.distric.verticle.stream;

import io.distric.api.ClusterCursors;
import io.distric.config.NodeConfig;
import io.distric.storage.EventJournal;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.http.Clients;
import io.distric.workflow.InstanceQueries;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;

/**
 * Services that the event streams of a node use. All are thread-safe.
 *
 * @param config configuration of the node
 * @param streamClients returns the client that opened a stream; null if its key has become invalid
 * @param queries reads running and finished workflow instances
 * @param journals the event journal of each partition, in order
 * @param cursors writes the cursors that clients get
 * @param gateway confirms the end of the log of a partition
 * @param registry metrics of the node
 */
record StreamParts(
    NodeConfig config,
    Clients streamClients,
    InstanceQueries queries,
    List<EventJournal> journals,
    ClusterCursors cursors,
    PartitionGateway gateway,
    PrometheusMeterRegistry registry) {

  StreamParts {
    journals = List.copyOf(journals);
  }
}
