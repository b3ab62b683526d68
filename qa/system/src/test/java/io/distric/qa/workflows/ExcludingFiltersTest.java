package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.BulkRequest;
import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.InstanceFilter;
import io.distric.client.RunOptions;
import io.distric.client.model.Instance;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conditions that are false, in lists and bulk actions. */
final class ExcludingFiltersTest {
  private static final String WORKFLOWS =
      """
      workflow plain { wait w: signal("go") }
      workflow paused { wait w: signal("go") }
      workflow unserved { task t: nobody.offers }
      workflow approval { foreach each: n in [1] { wait w: signal("ok") with { roles: ["boss"] } } }
      """;

  @Test
  void shouldSpareTheInstancesWithTheProperty(@TempDir Path dir) throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // given
      Client client = Client.builder().url(node.node().url()).build();
      var _ = client.catalog().apply(Definition.language(WORKFLOWS));
      for (String workflow : List.of("plain", "paused", "unserved", "approval")) {
        var _ = client.instances().start(workflow, Map.of(), RunOptions.NONE);
      }
      InstanceFilter all = InstanceFilter.ALL;
      run(client, BulkRequest.pause(null).where(all.workflow("paused")));
      assertEquals(Set.of("plain", "unserved", "approval"), workflows(client, all.paused(false)));
      assertEquals(
          Set.of("plain", "paused", "approval"), workflows(client, all.needsAttention(false)));
      assertEquals(Set.of("plain", "paused", "unserved"), workflows(client, all.approvals(false)));

      // when
      run(
          client,
          BulkRequest.cancelNow(null)
              .where(all.paused(false).needsAttention(false).approvals(false)));

      // then
      assertEquals(
          Set.of("plain"), workflows(client, all.where("status", "cancelled").paused(false)));
      assertEquals(
          Set.of("paused", "unserved", "approval"),
          workflows(client, all.where("status", "running")));
    }
  }

  private static void run(Client client, BulkRequest request) {
    String id = client.bulkActions().start(request).id();
    LocalCluster.await(
        "the action has ended", () -> client.bulkActions().get(id).endedAt().isPresent());
  }

  private static Set<String> workflows(Client client, InstanceFilter filter) {
    return client.instances().list(filter).pageSize(1).stream()
        .map(Instance::workflowId)
        .collect(Collectors.toSet());
  }
}
