package io.distric.qa.workflows;

import static io.distric.qa.fixtures.LocalCluster.await;
import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an order that is written with {@code steps} on a node, with a remote worker. */
final class WrittenOrderNodeTest {

  private static final String ORDER =
      """
      message Placed match type == "placed" { id: string  amount: decimal }
      message Shipped match type == "shipped" { id: string }

      rule placed { on Placed  when amount > 0  run order { id: id, amount: amount } }
      rule shipped { on Shipped  signal order.shipped with { key: id, keep: 1h } }

      workflow order {
        input { id: string  amount: decimal }
        key input.id with { once: 30d }
        allow { start: [] }
        steps {
          if input.amount > 5000 {
            wait review: approval("reviewed") with {
              roles: ["finance"], show: { amount: input.amount }, payload: { ok: "boolean" }, timeout: 1d
            }
            if not review.result.ok {
              finish refused: { outcome: "refused" }
            }
          }
          task charge: bank.charge { order: input.id, amount: input.amount } undo {
            task refund: bank.refund { order: input.id }
          }
          wait shipping: signal("shipped") with { timeout: 3d } on timeout {
            task remind: shop.remind { order: input.id } with { optional: true }
            wait late: signal("shipped") with { timeout: 4d }
          }
        }
      }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static ScriptedWorker worker;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.withTestClock(dir, "rules: []");
    worker =
        new ScriptedWorker(
            "shop", List.of("bank.charge", "bank.refund", "shop.remind"), 4, Map.of());
    worker.connect(List.of(node));
    Client.builder().url(node.node().url()).build().catalog().apply(Definition.language(ORDER));
  }

  @AfterAll
  static void stop() {
    worker.close();
    node.close();
  }

  @Test
  void shouldChargeAnApprovedOrderOnce() throws Exception {
    // given
    String id = place("large", 9000);

    // when
    review(id, true);
    ship("large");

    // then
    assertEquals(List.of("review", "charge", "shipping"), completedSteps(id, "completed"));
    assertEquals(id, place("large", 9000));
    assertEquals(
        List.of("review", "refused", "charge", "shipping", "remind", "late", "refund"),
        objects(node.json("/api/v1/instances/" + id + "/graph"), "steps")
            .map(it -> it.getString("task_definition_id"))
            .toList());
  }

  @Test
  void shouldNotChargeARefusedOrder() throws Exception {
    // given
    String id = place("refused", 9000);

    // when
    review(id, false);

    // then
    assertEquals(List.of("review", "refused"), completedSteps(id, "completed"));
    assertEquals(JsonObject.of("outcome", "refused"), node.instance(id).getJsonObject("output"));
  }

  @Test
  void shouldTakeALateShipment() throws Exception {
    // given
    String id = place("late", 80);

    // when
    advance("5d");
    ship("late");

    // then
    assertEquals(List.of("charge", "remind", "late"), completedSteps(id, "completed"));
  }

  @Test
  void shouldRefundAnOrderThatIsNeverShipped() throws Exception {
    // given
    String id = place("lost", 80);

    // when
    advance("8d");

    // then
    assertEquals(List.of("charge", "remind", "refund"), completedSteps(id, "compensated"));
  }

  /** Returns the newest instance with the key. */
  private static String place(String key, int amount) throws Exception {
    post("messages", JsonObject.of("type", "placed", "id", key, "amount", amount));
    return objects(node.json("/api/v1/instances?workflow=order&business_key=" + key), "instances")
        .findFirst()
        .orElseThrow()
        .getString("workflow_instance_id");
  }

  private static void review(String id, boolean ok) throws Exception {
    post(
        "instances/" + id + "/signals",
        JsonObject.of("name", "reviewed", "payload", JsonObject.of("ok", ok)));
  }

  private static void ship(String key) throws Exception {
    post("messages", JsonObject.of("type", "shipped", "id", key));
  }

  /** The node skips time only while no task runs. */
  private static void advance(String time) throws Exception {
    FutureTask<JsonObject> skip =
        new FutureTask<>(() -> post("clock/advance?timeout=60s&by=" + time, JsonObject.of()));
    Thread.startVirtualThread(skip);
    workUntil("the skip of " + time, skip::isDone);
    skip.get();
  }

  private static List<String> completedSteps(String id, String end) {
    workUntil("the status " + end, () -> node.instance(id).getString("status").equals(end));
    return objects(node.instance(id), "tasks")
        .filter(it -> it.getString("status").equals("completed"))
        .map(it -> it.getString("task_definition_id"))
        .toList();
  }

  private static void workUntil(String goal, BooleanSupplier reached) {
    await(
        goal,
        () -> {
          worker.complete();
          return reached.getAsBoolean();
        });
  }

  private static Stream<JsonObject> objects(JsonObject outer, String list) {
    return outer.getJsonArray(list).stream().map(JsonObject.class::cast);
  }

  private static JsonObject post(String path, JsonObject body) throws Exception {
    HttpResponse<String> response =
        node.post("/api/v1/" + path, "application/json", body.encode().getBytes(UTF_8));
    assertEquals(2, response.statusCode() / 100, response::body);
    return object(response);
  }
}
