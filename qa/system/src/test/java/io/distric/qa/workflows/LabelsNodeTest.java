package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.BulkRequest;
import io.distric.client.Client;
import io.distric.client.DeadLetters;
import io.distric.client.InstanceFilter;
import io.distric.client.model.CancellationReceipt;
import io.distric.client.model.Instance;
import io.distric.client.model.SignalReceipt;
import io.distric.qa.fixtures.EventPage;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists, signals and cancels instances by their labels on a node. */
final class LabelsNodeTest {

  private static final String CATALOG =
      """
      rules:
        - {id: failed, when: failed is present, actions: [{workflow: dunning, params: {customer: {ref: failed}}}]}
        - id: deleted
          when: deleted is present
          actions: [{signal: closed, to: dunning, labels: {customer: {ref: deleted}}}]
        - id: fraud
          when: type == "fraud"
          actions: [{cancel: dunning, labels: {region: eu, customer: {ref: customer}}}]
        - {id: book, when: slot is present, actions: [{workflow: slot, params: {at: {ref: slot}, price: {ref: price}}}]}
        - {id: bill, when: bill is present, actions: [{workflow: bill, params: {n: {ref: bill}}}]}
      workflows:
        - {id: bill, input: {n: decimal}, key: {ref: input.n}, tasks: [{id: a, task: core.fail}]} # intended: R490
        - id: slot
          input: {at: timestamp, price: decimal}
          key: {ref: input.price} # intended: R490
          labels: {at: {ref: input.at}, price: {ref: input.price}}
          tasks: [{id: end, wait: {signal: closed}}]
        - id: dunning
          labels: {customer: {ref: input.customer}, region: eu}
          tasks: [{id: end, wait: {signal: closed}}]
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG);
    client = Client.builder().url(node.node().url()).build();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldListInstancesBeforeAndAfterTheirSignal() {
    // given
    String customer = "a&b: ü+";
    List.of(customer, customer, "other").forEach(it -> client.send(Map.of("failed", it)));
    InstanceFilter filter = InstanceFilter.ALL.label("customer", customer).label("region", "eu");
    List<Instance> open = client.instances().list(filter).pageSize(1).toList();

    // when
    SignalReceipt signal = client.send(Map.of("deleted", customer)).signals().getFirst();

    // then
    assertEquals(2, open.size());
    assertEquals(Map.of("customer", customer, "region", "eu"), open.getFirst().labels());
    assertEquals("delivered 2", signal.status() + " " + signal.reached().orElseThrow());
    assertEquals(2, client.instances().list(filter.where("status", "completed")).toList().size());
  }

  @Test
  void shouldListTypedValuesByEachSpelling() throws Exception {
    // given
    node.send("{\"slot\": \"2026-01-15T12:00:00+01:00\", \"price\": 10.50}");
    String at = "2026-01-15T11:00:00.000Z";

    // when
    List<Instance> found =
        client
            .instances()
            .list(
                InstanceFilter.ALL
                    .label("at", at)
                    .label("price", "10.50")
                    .where("business_key", "10.50"))
            .toList();

    // then
    assertEquals(
        List.of(Map.of("at", "2026-01-15T11:00:00Z", "price", "10.5")),
        found.stream().map(Instance::labels).toList());
  }

  @Test
  void shouldSelectDeadLettersByAnotherSpellingOfANumber() throws Exception {
    // given
    node.send("{\"bill\": 7.5}");
    DeadLetters.Filter filter = DeadLetters.Filter.ALL.businessKey("7.50");
    LocalCluster.await(
        "the dead letter", () -> client.deadLetters().list(filter).toList().size() == 1);
    assertEquals(1, client.deadLetters().listOldestFirst(filter).toList().size());
    assertEquals(1, client.deadLetters().causes(filter).size());
    BulkRequest discard = BulkRequest.discard().where(filter).id("once");

    // when
    String id = client.bulkActions().start(discard).id();

    // then
    LocalCluster.await("the discard", () -> client.deadLetters().list(filter).toList().isEmpty());
    assertEquals(id, client.bulkActions().start(discard).id());
  }

  @Test
  void shouldContinueALargeCancellationAfterItsReceipt() throws Exception {
    // given
    IntStream.range(0, 450).parallel().forEach(_ -> client.send(Map.of("failed", "many")));
    InstanceFilter cancelled =
        InstanceFilter.ALL.label("customer", "many").where("status", "cancelled");

    // when
    CancellationReceipt receipt =
        client.send(Map.of("type", "fraud", "customer", "many")).cancellations().getFirst();

    // then
    assertEquals("delivering 200", receipt.status() + " " + receipt.reached());
    LocalCluster.await(
        "the cancellations", () -> client.instances().list(cancelled).toList().size() == 450);
  }

  @Test
  void shouldReportALabelWithoutAValueInTheTrialAndTheEvent() throws Exception {
    // given
    client.send(Map.of("failed", "spared"));

    // when
    node.send("{\"message_id\": \"nobody\", \"type\": \"fraud\"}");
    byte[] request = "{\"message\": {\"type\": \"fraud\"}}".getBytes(StandardCharsets.UTF_8);
    JsonObject trial =
        LocalNode.object(node.post("/api/v1/catalog/trial", "application/json", request));

    // then
    JsonObject event =
        EventPage.read(node, "type=cancel.*&message_id=nobody", "", _ -> true).getFirst();
    assertEquals("cancel.unmatched", event.getString("type"));
    assertEquals(
        "the label 'customer' has no value", event.getJsonObject("data").getString("reason"));
    assertEquals(
        "{\"region\":\"eu\",\"customer\":null}",
        trial.getJsonArray("cancellations").getJsonObject(0).getJsonObject("labels").encode());
    InstanceFilter open = InstanceFilter.ALL.label("customer", "spared").where("status", "running");
    assertEquals(1, client.instances().list(open).toList().size());
  }

  @Test
  void shouldRefuseAFilterWithoutAValue() throws Exception {
    for (String filter : List.of("label=", "label=customer", "label=customer:")) {
      assertEquals(400, node.get("/api/v1/instances?" + filter).statusCode(), filter);
    }
  }
}
