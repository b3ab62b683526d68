package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.model.Receipt;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A graph has the safe defaults however it starts. Without them, each one would complete. */
final class SafeStartsTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir.resolve("node"), "rules: []");
    client = Client.builder().url(node.node().url()).build();
    apply(100);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldHoldForRulesAndSchedules() {
    assertRefusesMissingAmount(started(client.send(Map.of("type", "run"))));
    assertRefusesMissingAmount(started(client.instances().runSchedule("nightly", null)));
  }

  @Test
  void shouldHoldForTheStartOfASignal() {
    Receipt receipt = client.send(Map.of("type", "open", "id", "a"));

    assertRefusesMissingAmount(
        client.instance(receipt.signals().getFirst().instance().orElseThrow()));
  }

  @Test
  void shouldHoldForANamedStartAndItsRestart() {
    InstanceHandle first = client.run("limit", Map.of());

    assertRefusesMissingAmount(first);
    assertRefusesMissingAmount(client.instance(first.restart(Map.of("note", 1)).id()));
  }

  @Test
  void shouldHoldForChildAndDetachedWorkflows() {
    assertRefusesMissingAmount(client.run("parent", Map.of()));

    Map<?, ?> output = client.run("starter", Map.of()).result(Map.class, LONG);
    assertRefusesMissingAmount(client.instance(String.valueOf(output.get("id"))));
  }

  @Test
  void shouldHoldAfterAMove() throws IOException {
    InstanceHandle instance = client.run("waiting", Map.of());
    apply(200);

    instance.move("latest");
    instance.signal("go", null);

    assertRefusesMissingAmount(instance);
  }

  private static InstanceHandle started(Receipt receipt) {
    return client.instance(receipt.instances().getFirst());
  }

  private static void assertRefusesMissingAmount(InstanceHandle instance) {
    assertEquals("value_invalid", instance.await(LONG).error().orElseThrow().code());
  }

  private static void apply(int limit) throws IOException {
    String catalog =
        """
        rule ran { when type == "run"  run limit }
        rule opened { when type == "open"  signal account.go with { key: id, start: { id: id } } }
        schedule nightly "0 2 1 1 *" run limit
        workflow limit { fail large: "too_large" if input.amount > %1$d }
        workflow parent { workflow child: limit }
        workflow starter { workflow other: limit with { detached: true }  output { id: other.result } }
        workflow account {
          key input.id with { on_running: "skip" }
          wait go: signal("go")
          fail large: "too_large" after go if input.amount > %1$d
        }
        workflow waiting { wait go: signal("go")  fail large: "too_large" after go if input.amount > %1$d }
        """
            .formatted(limit);
    Path file = Files.writeString(dir.resolve("flows.distric"), catalog);
    Console console = new Console();
    assertEquals(0, console.run("apply -f " + file + " --url " + node.node().url()), console::err);
  }
}
