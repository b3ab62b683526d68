package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.model.ConditionFault;
import io.distric.client.model.Instance;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what users see of conditions that read missing values, or compare different types. */
final class ConditionFaultsTest {

  private static final String CATALOG =
      """
      workflows:
        - id: order
          defaults: {strict_values: false}
          tasks:
            - {id: limit, fail: too_much, if: {expr: input.amount > 1000}}
            - {id: child, workflow: lenient, after: [limit]}
        - id: lenient
          defaults: {strict_values: false}
          tasks: [{id: mail, task: core.noop, if: {expr: input.urgent}}]
        - id: strict
          tasks: [{id: pay, task: core.noop, if: {expr: input.amuont > 0}}]
      """;

  @TempDir private Path dir;

  @Test
  void shouldShowTheFaultsInInstancesReportsAndMetrics() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      Client client = Client.builder().url(node.node().url()).build();
      Console console = new Console();

      // when
      Instance order = client.run("order", Map.of("amount", "9000.00")).get();
      Instance strict = client.run("strict", Map.of("amount", 5)).get();
      int exit = console.run("instance why " + order.id() + " --url " + node.node().url());

      // then
      ConditionFault fault = order.conditionFaults().getFirst();
      assertEquals(
          List.of("limit", "wrong_type", "input.amount > 1000 compares a text with a number"),
          List.of(fault.step(), fault.kind(), fault.message()));
      assertEquals("value_invalid", strict.error().orElseThrow().code());
      assertEquals("input.amuont is missing", strict.conditionFaults().getFirst().message());
      assertEquals(ExitCode.OK, exit, console::err);
      assertTrue(
          console
              .out()
              .startsWith(
                  """
                  the instance is completed
                  in the condition of 'limit', input.amount > 1000 compares a text with a number
                  in the condition of 'child/mail', input.urgent is missing
                  """),
          console::out);
      String counted = "distric_condition_faults_total{kind=\"wrong_type\",workflow=\"order\"} 1.0";
      LocalCluster.await(counted, () -> node.get("/metrics").body().contains(counted));
    }
  }
}
