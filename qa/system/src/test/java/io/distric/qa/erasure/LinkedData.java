package io.distric.qa.erasure;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.Optional;

/**
 * Marked data that is stored in one step, and linked to its customer in a later one. The second
 * version of the catalog, with more labels and a subject, lies between these steps.
 */
final class LinkedData {

  private static final String CATALOG =
      """
      %2$s
      window seen { key visitor  over 30d  previous last: mark }
      rule visit { when type == "visit"  run plain { mark: mark } }
      rule ask { when type == "ask"  reply { count: seen.count } }
      rule sent { when type == "sent"  run plain { mark: mark } }
      rule loan { when type == "loan"  run loan { customer: customer, mark: mark } with { key: mark, cooldown: 1h } }
      rule note { when type == "note"  signal loan.note { mark: mark } with { key: mark } }
      rule early { when type == "early"  signal order.address { mark: mark } with { key: order, keep: 1d } }
      rule lost { when type == "lost"  signal order.address { mark: mark } with { key: order } }
      rule order { when type == "order"  run order { customer: customer } with { key: order } }
      rule family { when type == "family"  run family { customer: customer, mark: mark } }
      rule flaky { when type == "flaky"  run flaky { customer: customer, mark: mark } }
      rule item {
        when type == "item"
        run digest { customer: customer, mark: mark } with { key: customer, batch: { quiet: 1h } }
      }
      rule remind {
        when type == "remind"
        run remind { customer: owner, mark: mark } with { key: order, on_running: "postpone", delay: 1h }
      }
      workflow plain { task copy: core.echo { mark: input.mark } }
      workflow idle { wait end: signal("end") }
      workflow loan { %1$s  wait end: signal("end")  wait note: signal("note") after end }
      workflow order { labels { customer: input.customer }  wait address: signal("address") }
      workflow remind { labels { customer: input.customer }  wait end: signal("end") }
      workflow digest { %3$s  wait end: signal("end") }
      workflow flaky { %1$s  wait end: signal("end") with { timeout: 1ms } }
      workflow family {
        %1$s
        workflow ended: plain { mark: input.mark }
        foreach each: item in [1] { workflow open: idle { mark: input.mark } }
        workflow apart: idle { mark: input.mark } with { detached: true }
        task tell: message.send { message: { type: "sent", mark: input.mark } }
      }
      """;

  static final String FIRST_CATALOG = CATALOG.formatted("", "", "");

  static final String SECOND_CATALOG =
      CATALOG.formatted(
          "labels { customer: input.customer }",
          "schema Visit match visitor is present subject visitor { visitor: string, mark: string }",
          "labels { customer: input.items[0].customer }");

  /** The ways in which data comes to belong to a customer. */
  enum Way {
    /** An instance with buffered signals and a cooldown gets its label by a move. */
    MOVE,
    KEPT_SIGNAL,
    /** A signal finds no receiver, but its key later belongs to the customer. */
    LOST_SIGNAL,
    /** Children, a detached start and a sent message, whose parent is moved. */
    FAMILY,
    BATCH,
    /** Only the last message of a postponed start names the customer. */
    POSTPONED,
    DEAD_LETTER,
    /** An instance is moved, cancelled, and restarted without the label. */
    RESTART,
    BUSINESS_KEY,
    MESSAGE,
    /** Messages and the values of a window are older than the schema with the subject. */
    SUBJECT
  }

  final String customer;
  final String marker;
  private final Way way;
  private final LocalNode node;
  private String instance = "";
  private int messages;

  LinkedData(LocalNode node, String customer, Way way) {
    this.node = node;
    this.customer = customer;
    this.way = way;
    this.marker = "MARK-%s-%s-END".formatted(customer, way);
  }

  void store() throws Exception {
    instance =
        switch (way) {
          case MOVE, BUSINESS_KEY -> storeLoan();
          case KEPT_SIGNAL -> send("early");
          case LOST_SIGNAL -> send("lost");
          case FAMILY, MESSAGE -> sendAndAwait("family", "completed", 2);
          case BATCH -> sendBoth("item", "item");
          case POSTPONED -> send("remind");
          case RESTART -> send("loan");
          case DEAD_LETTER -> sendAndAwait("flaky", "failed", 1);
          case SUBJECT -> sendBoth("visit", "ask");
        };
  }

  void link() throws Exception {
    switch (way) {
      case MOVE, FAMILY, BATCH, DEAD_LETTER -> post("move", "");
      case KEPT_SIGNAL, LOST_SIGNAL -> send("order");
      case POSTPONED -> send("remind", JsonObject.of("owner", customer));
      case RESTART -> {
        post("move", "");
        post("cancel", "");
        post("restart", JsonObject.of("input", JsonObject.of("mark", marker)).encode());
      }
      case BUSINESS_KEY -> send("note");
      case MESSAGE -> post("signals", signal());
      case SUBJECT -> send("ask");
    }
  }

  /** Returns the selector that finds the data, unless the label of the customer does. */
  Optional<String> selector() {
    return switch (way) {
      case BUSINESS_KEY -> Optional.of("--workflow loan --business-key " + marker);
      case MESSAGE -> Optional.of("--message " + marker + "-0");
      case SUBJECT -> Optional.of("--subject " + customer);
      case MOVE, KEPT_SIGNAL, LOST_SIGNAL, FAMILY, BATCH, POSTPONED, DEAD_LETTER, RESTART ->
          Optional.empty();
    };
  }

  private String storeLoan() throws Exception {
    instance = sendBoth("loan", "loan");
    send("note");
    post("signals", signal());
    return instance;
  }

  private String signal() {
    return JsonObject.of("name", "note", "payload", JsonObject.of("mark", marker)).encode();
  }

  private String sendBoth(String first, String second) throws Exception {
    String started = send(first);
    send(second);
    return started;
  }

  private String sendAndAwait(String type, String status, int more) throws Exception {
    String started = send(type);
    String path = "/api/v1/instances?limit=5&status=" + status;
    await(
        "the instances end",
        () ->
            node.json(path).getJsonArray("instances").stream()
                    .map(it -> node.instance(((JsonObject) it).getString("workflow_instance_id")))
                    .filter(it -> it.encode().contains(marker))
                    .count()
                >= more);
    return started;
  }

  private String send(String type) throws Exception {
    return send(type, way == Way.SUBJECT ? JsonObject.of("visitor", customer) : JsonObject.of());
  }

  /** Returns the first instance of the receipt, or an empty text. */
  private String send(String type, JsonObject message) throws Exception {
    // Windows keep the ids of erased messages.
    String id = (way == Way.SUBJECT ? customer : marker) + "-" + messages++;
    message.put("message_id", id).put("type", type).put("mark", marker);
    message.put("customer", customer).put("order", customer + "-" + way);
    JsonObject receipt = checked(node.send(message.encode(), "Message-Key", customer));
    return receipt.getJsonArray("instances").stream().findFirst().orElse("").toString();
  }

  private void post(String action, String body) throws Exception {
    String path = "/api/v1/instances/" + instance + "/" + action;
    checked(node.post(path, "application/json", body.getBytes(UTF_8)));
  }

  private JsonObject checked(HttpResponse<String> answer) {
    assertEquals(2, answer.statusCode() / 100, () -> marker + ": " + answer.body());
    return answer.body().isEmpty() ? JsonObject.of() : LocalNode.object(answer);
  }
}
