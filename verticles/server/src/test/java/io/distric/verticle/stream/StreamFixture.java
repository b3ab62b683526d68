package io.distric.verticle.stream;

import io.distric.access.AccessState;
import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.access.Tickets;
import io.distric.api.ClusterCursors;
import io.distric.config.NodeConfig;
import io.distric.storage.EventJournal;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.http.Clients;
import io.distric.verticle.route.Routes;
import io.distric.workflow.InstanceQueries;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Creates the routes of this package without a node. */
public final class StreamFixture {

  private StreamFixture() {}

  public static Routes streams(
      NodeConfig config,
      Clients clients,
      InstanceQueries queries,
      List<EventJournal> journals,
      ClusterCursors cursors,
      PartitionGateway gateway,
      PrometheusMeterRegistry registry) {
    return new EventStreams(
        new StreamParts(config, clients, queries, journals, cursors, gateway, registry));
  }

  public static Routes tickets() {
    Client tester = new Client("tester", Role.all());
    Tickets tickets =
        new Tickets("", tester, () -> AccessState.EMPTY, () -> true, InstantSource.system());
    return new TicketRoute(tickets, request -> Optional.of(""));
  }
}
