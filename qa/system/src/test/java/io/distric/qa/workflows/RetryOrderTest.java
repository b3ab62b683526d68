package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.BulkRequest;
import io.distric.client.Client;
import io.distric.client.DeadLetters;
import io.distric.client.Definition;
import io.distric.client.InstanceFilter;
import io.distric.client.Message;
import io.distric.client.model.DeadLetter;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retries of many dead letters with one business key. */
final class RetryOrderTest {
  private static final int COUNT = 12;

  @Test
  void shouldKeepTheOrderOfInstancesFromOneMillisecond(@TempDir Path dir) throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // given: one message starts all instances, so that their ids have no order
      Client client = Client.builder().url(node.node().url()).build();
      String runs =
          IntStream.range(0, COUNT)
              .mapToObj("run w { n: %d } with { key: go, on_running: \"wait\" }"::formatted)
              .collect(Collectors.joining("\n"));
      String workflow = "workflow w { wait z: signal(\"never\") with { timeout: 5ms } }";
      var _ =
          client
              .catalog()
              .apply(Definition.language("rule r { when go is present " + runs + " }" + workflow));
      List<String> created = client.messages().send(Message.of(Map.of("go", "k"))).instances();
      DeadLetters letters = client.deadLetters();
      awaitFailures(letters, Instant.EPOCH);
      assertEquals(
          created,
          ids(letters.listOldestFirst(DeadLetters.Filter.ALL).pageSize(5).stream().toList()));
      BulkRequest retry = BulkRequest.retry(null).where(InstanceFilter.ALL.workflow("w"));
      List<Runnable> ways =
          List.of(
              () -> letters.retry(created.reversed()),
              () -> client.bulkActions().start(retry),
              () -> client.bulkActions().start(retry.rate(7)));

      for (Runnable way : ways) {
        Instant last = letters.list(DeadLetters.Filter.ALL).stream().toList().getFirst().failedAt();

        // when
        way.run();

        // then: they fail again in the order in which they run
        assertEquals(created, ids(awaitFailures(letters, last)).reversed());
      }
    }
  }

  private static List<DeadLetter> awaitFailures(DeadLetters letters, Instant after) {
    DeadLetters.Filter later = DeadLetters.Filter.ALL.failedFrom(after.plusMillis(1));
    LocalCluster.await("all have failed", () -> letters.list(later).stream().count() == COUNT);
    return letters.list(later).stream().toList();
  }

  private static List<String> ids(List<DeadLetter> letters) {
    return letters.stream().map(DeadLetter::instanceId).toList();
  }
}
