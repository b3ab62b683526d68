package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.BulkRequest;
import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceFilter;
import io.distric.client.InstanceHandle;
import io.distric.client.Message;
import io.distric.client.RunOptions;
import io.distric.client.Signal;
import io.distric.client.model.BulkAction;
import io.distric.client.model.Receipt;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.work.ResultWatch;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands and calls of the Java client succeed only if they have seen their whole result. */
final class WholeResultTest {

  private static final String CATALOG =
      """
      message Release match type == "release" { type: string, id: string }
      rule release { on Release  run rollout { id: id } }
      message Broken match type == "broken" { type: string }
      rule broken { on Broken  run unhealthy {} }
      message Both match type == "both" { type: string }
      rule both { on Both  run rollout { id: "both" }  run unhealthy {} }
      message Paid match type == "paid" { type: string, id: string }
      rule paid { on Paid  signal invoice.paid with { key: id } }
      workflow invoice { key input.id with { on_running: "skip" }  wait money: signal("paid") }
      workflow parcel {
        steps {
          task pack: core.echo undo { task unpack: core.echo }
          wait sent: signal("sent")
        }
      }
      workflow unhealthy { steps { fail check: "unhealthy" } }
      workflow rollout {
        input { id: string }
        labels { id: input.id }
        steps {
          wait go: signal("go")
          if go.result.healthy == false { fail check: "unhealthy" }
        }
        output { id: input.id }
      }
      workflow order {
        input { card: boolean }
        steps {
          if input.card {
            task charge: core.echo undo { task refund: core.fail { retryable: false } }
          } else {
            task bill: core.echo undo { task credit: core.echo }
          }
          wait shipped: signal("shipped")
        }
      }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, "rules: []", "ingest.waitTimeout", "50ms");
    client = Client.builder().url(node.node().url()).build();
    var _ = client.catalog().apply(Definition.language(CATALOG));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a | true  | 0 | workflow run rollout -o json -d {"id":"a"}
          b | false | 1 | workflow run rollout -o json -d {"id":"b"}
          c | true  | 0 | message send {"type":"release","id":"c"}
          d | false | 1 | message send {"type":"release","id":"d"}
          e | false | 1 | message batch {"type":"release","id":"e"}
          """)
  void shouldWaitLongerThanTheNode(String id, boolean healthy, int exitCode, String command)
      throws Exception {
    // given
    Console console = new Console();
    FutureTask<Integer> waiting = runLater(console, command + " --wait");
    LocalCluster.await("the node has answered", () -> console.err().contains("waiting for"));
    String instance =
        client.instances().list(InstanceFilter.ALL.label("id", id)).page().items().getFirst().id();

    // when
    var _ = client.instance(instance).signal("go", Map.of("healthy", healthy));

    // then
    assertEquals(exitCode, waiting.get(2, TimeUnit.MINUTES), console::err);
    JsonObject result = new JsonObject(console.out()).getJsonArray("results").getJsonObject(0);
    assertEquals(instance, result.getString("workflow_instance_id"));
    assertEquals(healthy ? JsonObject.of("id", id) : null, result.getValue("output"));
    run(exitCode, "workflow watch " + instance);
  }

  @Test
  void shouldExitWithACodeOfItsOwnAfterTheTimeLimit() {
    // when
    Console console = run(124, "workflow run rollout -d {\"id\":\"late\"} --wait --timeout 100ms");

    // then
    assertTrue(console.err().contains("workflow watch " + console.out().strip()), console::err);
    run(124, "message send {\"type\":\"release\",\"id\":\"late\"} --wait --timeout 100ms");
    run(2, "workflow run rollout --timeout 1s");
  }

  @Test
  void shouldReadTheOtherInstancesWhenTheFirstHasUsedUpTheTime() throws Exception {
    // given: the first instance stays open, and the receipt lacks the failure of the second
    Receipt receipt = client.send(Map.of("type", "both"));
    var _ = client.instance(receipt.instances().getLast()).await(Duration.ofMinutes(2));

    // when
    Receipt whole = new ResultWatch(client, Terminal.system(), "1ms").complete(receipt);

    // then
    assertEquals(1, whole.results().size());
    assertEquals(1, ResultWatch.exitCode(List.of(whole)));
  }

  @Test
  void shouldFailAWaitForASignalThatNoInstanceGets() {
    String send = "message send {\"type\":\"paid\",\"id\":\"i1\"}";
    run(0, send);
    run(1, send + " --wait");
    Message paid = Message.of(Map.of("type", "paid", "id", "i1"));
    assertEquals("unmatched", client.send(paid).signals().getFirst().status());
    var lost = assertThrows(IncompleteException.class, () -> client.send(paid.awaitingResults()));
    assertEquals(
        "the signal 'paid' for workflow 'invoice' has reached no instance", lost.getMessage());
    var _ = client.run("invoice", Map.of("id", "i1"));
    run(0, send + " --wait");
  }

  @Test
  void shouldNotCountCancellationsThatOnlyWaitForUndos() {
    // given
    InstanceFilter all = InstanceFilter.ALL.workflow("parcel");
    List<String> parcels =
        IntStream.range(0, 11).mapToObj(_ -> client.run("parcel", Map.of()).id()).toList();
    LocalCluster.await(
        "all are packed",
        () -> client.instances().list(all.where("waiting_for", "sent")).stream().count() == 11);
    run(0, "pause workflow parcel");

    // when, then: one more than can run at once
    for (String parcel : parcels) {
      String id =
          client.bulkActions().start(BulkRequest.cancel(null).where(all.search(parcel))).id();
      LocalCluster.await("it waits", () -> client.bulkActions().get(id).message().isPresent());
    }
    assertEquals(
        11, client.bulkActions().list().stream().filter(it -> it.endedAt().isEmpty()).count());
  }

  @Test
  void shouldFailForAFailedWorkflowOrARefusedMessage() {
    run(1, "message send {\"type\":\"broken\"} --wait --timeout 2m");
    run(1, "message send [{},{\"type\":\"release\",\"id\":3}]");
    run(0, "message send {} --wait");
  }

  @Test
  void shouldThrowWithTheWholeAnswer() {
    // given
    List<?> batch = List.of(Map.of("type", "broken"), Map.of("type", "release", "id", 3));
    Message broken = Message.of(batch.getFirst()).awaitingResults(Duration.ofMinutes(2));
    RunOptions briefly = RunOptions.NONE.awaitingResult(Duration.ofMillis(10));

    // when
    var refused = assertThrows(IncompleteException.class, () -> client.sendAll(batch));
    var failed = assertThrows(IncompleteException.class, () -> client.send(broken));
    var open =
        assertThrows(
            IncompleteException.class,
            () -> client.instances().start("rollout", Map.of("id", "open"), briefly));

    // then
    assertEquals(List.of(true, false), refused.items(json -> new Receipt(json).isAccepted()));
    assertTrue(String.valueOf(refused.getMessage()).startsWith("message 1 of the batch"));
    assertEquals(1, failed.items(Receipt::new).getFirst().results().size());
    assertEquals(Optional.of("DC-7006"), open.code());
    List<String> running = open.items(Receipt::new).getFirst().instances();
    assertThrows(IncompleteException.class, () -> client.deadLetters().retry(running));
    assertEquals(1, client.deadLetters().previewRetry(running).size());
    InstanceHandle stateless = client.instance(running.getFirst());
    Signal go = new Signal("go", Map.of("healthy", true));
    assertThrows(
        IncompleteException.class, () -> stateless.signalAndAwaitState(go, Duration.ofMinutes(2)));
  }

  @Test
  void shouldEndABulkCancellationOnlyAfterItsUndos() throws Exception {
    // given: the undo of the second order fails
    var _ = client.run("order", Map.of("card", false));
    var _ = client.run("order", Map.of("card", true));
    InstanceFilter all = InstanceFilter.ALL.workflow("order");
    LocalCluster.await(
        "both are charged",
        () -> client.instances().list(all.where("waiting_for", "shipped")).stream().count() == 2);
    run(0, "pause workflow order");
    String id = client.bulkActions().start(BulkRequest.cancel(null).where(all)).id();
    Console console = new Console();
    FutureTask<Integer> watching = runLater(console, "bulk watch " + id);
    LocalCluster.await("it waits", () -> client.bulkActions().get(id).message().isPresent());
    BulkAction waiting = client.bulkActions().get(id);
    assertEquals(List.of(0L, 2L), List.of(waiting.done(), waiting.undoing()));
    assertFalse(watching.isDone());

    // when
    run(0, "resume workflow order");

    // then
    assertEquals(1, watching.get(2, TimeUnit.MINUTES), console::err);
    assertTrue(console.out().contains("1 of 2 done, 1 ending as dead letters, 0 un"), console::out);
    assertThrows(IncompleteException.class, () -> client.bulkActions().await(id, _ -> {}));
  }

  private static FutureTask<Integer> runLater(Console console, String command) {
    FutureTask<Integer> task =
        new FutureTask<>(() -> console.run(command + " --url " + node.node().url()));
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  private static Console run(int exitCode, String command) {
    Console console = new Console();
    assertEquals(exitCode, console.run(command + " --url " + node.node().url()), console::err);
    return console;
  }
}
