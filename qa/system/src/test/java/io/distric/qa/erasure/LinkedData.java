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
      rule early { when type == "early"  signal order.address { mark: mark } with { key: order, keep: 1d } } // intended: R492
      rule lost { when type == "lost"  signal order.address { mark: mark } with { key: order } }
      rule order { when type == "order"  run order { customer: customer } with { key: order } } // intended: R490
      rule family { when type == "family"  run family { customer: customer, mark: mark } }
      rule flaky { when type == "flaky"  run flaky { customer: customer, mark: mark } }
      rule claim { when type == "claim"  run claim { customer: customer, mark: mark } }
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
      workflow remind { defaults { strict_input: false }  labels { customer: input.customer }  wait end: signal("end") }
      workflow digest { %3$s  wait end: signal("end") }
      workflow flaky { %1$s  wait end: signal("end") with { timeout: 1ms } }
      workflow claim { %1$s  wait end: signal("end")  task check: core.fail { message: input.mark } after end }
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
    /** A dead letter is moved and restarted. Its record in the history never gets the label. */
    RESTARTED_DEAD_LETTER,
    /** The reason of a pause and the filter of a bulk action are older than the label. */
    FREE_TEXTS,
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
          case DEAD_LETTER, RESTARTED_DEAD_LETTER -> sendAndAwait("flaky", "failed", 1);
          case FREE_TEXTS -> storeTexts();
          case SUBJECT -> sendBoth("visit", "ask");
        };
  }

  void link() throws Exception {
    switch (way) {
      case MOVE, FAMILY, BATCH, DEAD_LETTER, FREE_TEXTS -> post("move", "");
      case KEPT_SIGNAL, LOST_SIGNAL -> send("order");
      case POSTPONED -> send("remind", JsonObject.of("owner", customer));
      case RESTART -> {
        post("move", "");
        post("cancel", "");
        post("restart", JsonObject.of("input", JsonObject.of("mark", marker)).encode());
      }
      case RESTARTED_DEAD_LETTER -> {
        post("move", "");
        JsonObject input = JsonObject.of("mark", marker, "customer", customer);
        post("restart", JsonObject.of("input", input).encode());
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
      case MOVE,
          KEPT_SIGNAL,
          LOST_SIGNAL,
          FAMILY,
          BATCH,
          POSTPONED,
          DEAD_LETTER,
          RESTART,
          RESTARTED_DEAD_LETTER,
          FREE_TEXTS ->
          Optional.empty();
    };
  }

  private String storeLoan() throws Exception {
    instance = sendBoth("loan", "loan");
    send("note");
    post("signals", signal());
    return instance;
  }

  private String storeTexts() throws Exception {
    instance = send("claim");
    post("pause?reason=" + marker, "");
    post("resume", "");
    post("signals", JsonObject.of("name", "end").encode());
    await("it fails", () -> node.instance(instance).getString("status").equals("failed"));
    JsonObject filter = JsonObject.of("error_text", marker);
    byte[] order =
        JsonObject.of("action", "discard", "dry_run", true, "filter", filter)
            .encode()
            .getBytes(UTF_8);
    String id =
        checked(node.post("/api/v1/bulk-actions", "application/json", order))
            .getString("bulk_action_id");
    await("the action ends", () -> node.json("/api/v1/bulk-actions/" + id).containsKey("ended_at"));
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
