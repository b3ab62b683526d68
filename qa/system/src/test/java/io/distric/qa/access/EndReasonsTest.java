package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.distric.client.Client;
import io.distric.client.model.Instance;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests where a node shows the reasons and the troubles of ends, and to whom. */
final class EndReasonsTest {

  /** The partner answers with the status in the path. */
  private static final String RULES =
      """
      connection shop { url "URL" }
      workflow order {
        input { charge: string, ship: string }
        steps {
          task charge: http.post { connection: "shop", path: "/${input.charge}" }
            undo { task refund: http.post { connection: "shop", path: "/200" } }
            on refusal { finish declined: {} }
          task ship: http.post { connection: "shop", path: "/${input.ship}" }
        }
      }
      workflow sale { steps { workflow money: payment {} } }
      workflow payment { steps {
        task hold: http.post { url: "URL/200" } undo { task free: http.post { url: "URL/402" } }
        task book: http.post { url: "URL/404" }
      } }
      workflow loan { steps { wait answer: signal("answer")  task later: core.noop {} } }
      """;

  private static final Queue<String> DELIVERED = new ConcurrentLinkedQueue<>();

  private static HttpServer partner;
  private static String url;
  private static ScopedNode api;

  @BeforeAll
  static void start(@TempDir Path dir) throws Exception {
    partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    partner.createContext(
        "/",
        exchange -> {
          DELIVERED.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          String status = exchange.getRequestURI().getPath().substring(1);
          exchange.sendResponseHeaders(Integer.parseInt(status), -1);
          exchange.close();
        });
    partner.start();
    url = "http://127.0.0.1:" + partner.getAddress().getPort();
    api = new ScopedNode(dir);
    var _ =
        run("apply -f " + Files.writeString(dir.resolve("a.distric"), RULES.replace("URL", url)));
  }

  @AfterAll
  static void stop() {
    api.close();
    partner.stop(0);
  }

  @Test
  void shouldTellTheOrdersOfABadDeploymentFromDeclinedOnes() throws Exception {
    // given
    var _ = run("webhook create " + url + "/200 --type instance.compensated");
    String delivered = order(200, 200);
    String declined = order(402, 200);

    // when
    List<String> undone = List.of(order(200, 404), order(200, 404), order(200, 404));

    // then
    assertFalse(instance(api.admin, delivered).containsKey("end_reason"));
    assertEquals(
        JsonObject.of("kind", "finish", "name", "declined", "accident", false),
        instance(api.admin, declined).getJsonObject("end_reason"));
    String list = "instance list --workflow order -o name --end-reason ";
    assertEquals(declined, run(list + "finish:declined").strip());
    assertEquals(undone.reversed(), run(list + "accident").lines().toList());
    assertHas(run("instance list --workflow order"), "finish:declined", "step:ship");
    assertHas(run("instance show " + undone.getFirst()), "step:ship, an accident");
    String reason = "\"end_reason\":{\"kind\":\"step\",\"name\":\"ship\",\"accident\":true}";
    assertHas(
        run("event follow --type instance.compensated --from start --count 1 -o json"), reason);
    LocalCluster.await("the webhook", () -> DELIVERED.stream().anyMatch(it -> it.contains(reason)));
    assertHas(
        metrics(),
        "distric_workflow_ends_total{accident=\"true\",reason=\"step:ship\",status=\"compensated\",workflow=\"order\"}"
            + " 3",
        "distric_workflow_duration_seconds_count{workflow=\"order\"} 5",
        "distric_connection_duration_seconds_count{connection=\"shop\",status=\"failed\"} 4");
    LocalCluster.await("the hint", () -> doctor().contains("3 of the 5 instances"));
    assertHas(doctor(), "'distric bulk restart --workflow order --end-reason step:ship");
  }

  @Test
  void shouldShowTheTroublesOfADeadLetterOnlyToThoseWhoMayReadThem() throws Exception {
    // when
    String id = begin("sale", "{}");

    // then
    JsonObject trouble = trouble(api.admin, id);
    assertEquals("failed_undo", trouble.getString("kind"));
    assertTrue(trouble.getString("step").startsWith("money."), trouble::encode);
    assertHas(run("instance why " + id), "step:money.book", trouble.getString("text"));
    assertEquals(id, run("dead-letter show --end-reason step:money.book -o name").strip());
    assertEquals("", run("dead-letter show --end-reason fail -o name"));
    assertHas(
        run("bulk discard --end-reason accident --accept-effects --dry-run -o json"),
        "\"total\":1");
    Client client = Client.builder().url(api.node.node().url()).key(api.admin).build();
    Instance read = client.instance(id).get();
    assertEquals(trouble.getString("step"), read.troubles().getFirst().step());
    assertEquals("step:money.book", read.endReason().orElseThrow().text());
    String support = api.key("support --role viewer --hide-data");
    assertEquals(trouble.copy().put("text", "[hidden]"), trouble(support, id));
    assertHas(api.get(support, "/dead-letters/instances?end_reason=step").body(), "money.book");
    String clerk = api.key("clerk --role viewer --workflows sale");
    assertEquals("money", trouble(clerk, id).getString("step"));
    assertEquals("money", instance(clerk, id).getJsonObject("end_reason").getString("name"));
    String follow = "event follow --type instance.failed --from start -o json";
    assertHas(run(follow + " --count 2"), "\"name\":\"money.book\"");
    assertHas(api.run(0, clerk, follow + " --count 1").out(), "\"name\":\"money\"");
    String operator = api.key("desk --role operator --workflows sale");
    String discard = "bulk discard --workflow sale --accept-effects --dry-run -o json";
    assertHas(run(discard), "money.hold");
    String effects = api.run(0, operator, discard).out();
    assertHas(effects, "\"step\":\"money\"");
    assertFalse(effects.contains("money.hold"), effects);
    assertFalse(api.get(clerk, "/instances").body().contains(trouble.getString("text")));
    LocalCluster.await(
        "the gauge",
        () -> metrics().contains("distric_workflow_dead_letters{workflow=\"sale\"} 1"));
  }

  @Test
  void shouldExplainOnlyTheStepThatWaitsAndKeepAClientOutOfTheMetrics() throws Exception {
    // given
    String id = api.start("loan");
    String why = run("instance why " + id);

    // when
    var _ = run("instance cancel " + id);

    // then
    assertHas(why, "'answer' waits for");
    assertFalse(why.contains("'later'"), why);
    assertEquals(id, run("instance list --end-reason client -o name").strip());
    assertHas(metrics(), "reason=\"client\",status=\"cancelled\",workflow=\"loan\"} 1");
  }

  @Test
  void shouldRefuseAnUnknownReason() {
    assertHas(
        api.run(1, api.admin, "instance list --end-reason declined").err(),
        "there is no end reason 'declined'",
        "finish:declined");
  }

  private static String order(int charge, int ship) throws Exception {
    return begin("order", "{\"charge\": \"%d\", \"ship\": \"%d\"}".formatted(charge, ship));
  }

  private static String begin(String workflow, String input) throws Exception {
    var receipt = api.post(api.admin, "/workflows/" + workflow + "/run?wait=result", input);
    return LocalNode.object(receipt).getJsonArray("instances").getString(0);
  }

  private static JsonObject instance(String key, String id) throws Exception {
    return LocalNode.object(api.get(key, "/instances/" + id));
  }

  private static JsonObject trouble(String key, String id) throws Exception {
    return instance(key, id).getJsonArray("troubles").getJsonObject(0);
  }

  private static String metrics() throws Exception {
    return api.node.get("/metrics", "X-API-Key", api.admin).body();
  }

  /** The exit code depends on the machine, such as its free disk space. */
  private static String doctor() {
    Console console = new Console();
    var _ = console.run("doctor --url " + api.node.node().url() + " --key " + api.admin);
    return console.out();
  }

  private static String run(String command) {
    return api.run(0, api.admin, command).out();
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), text));
  }
}
