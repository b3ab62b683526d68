package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.DeadLetters;
import io.distric.client.InstanceFilter;
import io.distric.client.model.DeadLetter;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.verticle.cli.Cli;
import io.distric.verticle.erasure.RestoredErasures;
import io.distric.verticle.launch.ProcessLauncher;
import io.distric.verticle.node.NodeLauncher;
import io.distric.verticle.node.RunningNode;
import io.distric.verticle.process.Logging;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("all")
final class DemoShopTest {

  @Test
  void shouldShowApprovalsAndFailuresThatARetryRepairs() throws Exception {
    // given
    CompletableFuture<RunningNode> started = new CompletableFuture<>();
    NodeLauncher launcher =
        config -> {
          started.complete(new ProcessLauncher().launch(config));
          return started.join();
        };
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    PrintStream out = System.out;
    System.setOut(new PrintStream(shown, true, StandardCharsets.UTF_8));

    // when
    CompletableFuture<Integer> exit =
        CompletableFuture.supplyAsync(
            () ->
                Cli.run(
                    new String[] {"demo", "--stay"},
                    launcher,
                    ProcessLauncher::join,
                    ProcessLauncher::work,
                    RestoredErasures::new),
            Thread.ofPlatform()::start);
    RunningNode node = started.get(2, TimeUnit.MINUTES);

    // then
    try {
      LocalCluster.await("the shop is open", () -> text(shown).contains("Ctrl-C"));
      assertTrue(text(shown).contains("console  " + node.url() + "/"), text(shown));
      assertFalse(text(shown).contains("dk_"), text(shown));
      assertLiving(Client.builder().url(node.url()).key(node.key().orElseThrow()).build());
    } finally {
      node.stop();
      System.setOut(out);
      Logging.warningsOnly();
    }
    assertEquals(0, exit.get(1, TimeUnit.MINUTES));
    assertFalse(Files.exists(node.data()));
  }

  private static void assertLiving(Client client) {
    DeadLetters letters = client.deadLetters();
    LocalCluster.await("three causes", () -> letters.causes(DeadLetters.Filter.ALL).size() == 3);
    InstanceFilter approvals = InstanceFilter.ALL.waitingFor("approved");
    assertFalse(client.instances().list(approvals).toList().isEmpty());
    List<String> failed =
        letters.list(DeadLetters.Filter.ALL).stream().map(DeadLetter::instanceId).toList();
    letters.retry(failed);
    for (String id : failed) {
      assertEquals(Status.COMPLETED, client.instance(id).await(Duration.ofMinutes(1)).status());
    }
  }

  private static String text(ByteArrayOutputStream shown) {
    return shown.toString(StandardCharsets.UTF_8);
  }
}
