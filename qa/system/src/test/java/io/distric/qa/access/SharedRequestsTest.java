package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceFailedException;
import io.distric.client.ProblemException;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists of starts and of outputs have the checks of single requests. */
final class SharedRequestsTest {
  @TempDir private static Path dir;
  private static ScopedNode api;

  @BeforeAll
  static void start() throws Exception {
    api = new ScopedNode(dir);
    String workflows =
        """
        workflow shop_copy { output { value: input.value } }
        workflow shop_go { wait go: signal("go")  output { value: 1 } }
        """;
    api.run(0, api.admin, "apply -f " + Files.writeString(dir.resolve("more.distric"), workflows));
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @Test
  void shouldCheckTheScopeTheInputAndTheRateOfEachStart() throws Exception {
    // given
    String key = api.key("slow --role client --workflows shop_* --rate 4/1h");
    String good = item("shop_wait", "{}");

    // when
    JsonArray items =
        starts(
            key,
            good,
            item("bank_wait", "{}"),
            item("shop_none", "{}"),
            item("shop_wait", "{'a':1,'a':2}"),
            good);

    // then
    assertEquals("accepted", items.getJsonObject(0).getString("status"));
    assertEquals(
        List.of(403, 404, 400, 429),
        IntStream.range(1, 5)
            .mapToObj(i -> items.getJsonObject(i).getJsonObject("error").getInteger("status"))
            .toList());
  }

  @Test
  void shouldShowTheRateThatIsLeftAfterAList() throws Exception {
    // given
    String key = api.key("paced --role client --rate 5/1h");
    String start = item("shop_wait", "{}").replace('\'', '"');

    // when
    var answer = api.post(key, "/starts", "[" + start + "," + start + "]");

    // then
    assertTrue(answer.headers().firstValue("RateLimit").orElseThrow().contains(";r=3;"));
  }

  @Test
  void shouldRecognizeAStartThatIsRepeatedAlone() throws Exception {
    // given
    String id =
        started(
            api.admin,
            item(
                "shop_wait", "{ 'a':'ä' },'business_key':'b','headers':{'Idempotency-Key':' x '}"));

    // when
    var again = post("/workflows/shop_wait/run", "{ 'a':'ä' }", "Idempotency-Key", "x");

    // then
    assertEquals(JsonArray.of(id), LocalNode.object(again).getJsonArray("instances"));
    assertEquals(
        "b", LocalNode.object(api.get(api.admin, "/instances/" + id)).getString("business_key"));
  }

  @Test
  void shouldRefuseInvalidLists() throws Exception {
    // given
    String good = item("shop_wait", "{}");

    // when, then
    for (String body :
        List.of(
            "",
            "{}",
            "[]",
            "[",
            "[1]",
            "[{}]",
            "[{'a':1}]",
            "[{'input':[]}]",
            "[{'workflow_id':1}]",
            "[{'headers':{'a':'b'}}]",
            "[{'headers':{'Message-Key':'a\\nb'}}]",
            "[" + good + "]1")) {
      int status = post("/starts", body, "Accept", "*/*").statusCode();
      assertTrue(status == 400 || status == 422, body);
    }
    String trace = "00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-01";
    assertEquals(400, post("/starts", "[" + good + "]", "traceparent", trace).statusCode());
    String many = "[" + (good + ",").repeat(64) + good + "]";
    assertTrue(post("/starts", many, "Accept", "*/*").body().contains("more than 64"));
    assertEquals(403, api.post(api.key("eye --role viewer"), "/starts", "[]").statusCode());
    assertEquals(400, api.get(api.admin, "/outputs").statusCode());
  }

  @Test
  void shouldShowOnlyTheOutputsThatAClientMayRead() throws Exception {
    // given
    String key = api.key("own --role client");
    String own = started(key, item("shop_go", "{}"));
    String foreign = api.start("shop_go");
    String path = "/outputs?instances=" + foreign + "," + foreign + "&instances=" + own;

    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      // when
      var waiting = thread.submit(() -> api.get(key, path));
      for (String id : List.of(foreign, own)) {
        api.post(api.admin, "/instances/" + id + "/signals", "{\"name\":\"go\"}");
      }

      // then
      var output = JsonObject.of("workflow_instance_id", own, "output", JsonObject.of("value", 1));
      var expected = JsonObject.of("outputs", JsonArray.of(output), "open", JsonArray.of(foreign));
      assertEquals(expected, LocalNode.object(waiting.get()));
      assertEquals(expected, LocalNode.object(api.get(key, path)));
    }
  }

  @Test
  void shouldLeaveOutFailedInstancesAndLongOutputs() throws Exception {
    // given
    String large = started(api.admin, item("shop_copy", "{'value':'" + "x".repeat(9000) + "'}"));

    // when, then
    for (String id : List.of(large, api.start("shop_fail"))) {
      assertEquals(
          "{\"outputs\":[],\"open\":[]}", api.get(api.admin, "/outputs?instances=" + id).body());
    }
  }

  @Test
  void shouldGiveEachCallerOfAClientItsOwnResult() throws Exception {
    // given
    Client client = Client.builder().url(api.node.node().url()).key(api.admin).build();
    Duration wait = Duration.ofMinutes(1);
    Callable<Object> caller =
        () -> {
          var input = Map.of("value", UUID.randomUUID().toString());
          assertEquals(input, client.run("shop_copy", input).result(wait));
          assertThrows(ProblemException.class, () -> client.run("none", input));
          return assertThrows(
              InstanceFailedException.class, () -> client.run("shop_fail", input).result(wait));
        };

    // when, then
    try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
      for (var call : threads.invokeAll(Collections.nCopies(48, caller))) {
        call.get();
      }
    }
  }

  private static String item(String workflow, String input) {
    return "{'workflow_id':'%s','input':%s}".formatted(workflow, input);
  }

  private static String started(String key, String item) throws Exception {
    return starts(key, item).getJsonObject(0).getJsonArray("instances").getString(0);
  }

  private static JsonArray starts(String key, String... items) throws Exception {
    return new JsonArray(
        api.post(key, "/starts", List.of(items).toString().replace('\'', '"')).body());
  }

  private static HttpResponse<String> post(String path, String body, String header, String value)
      throws Exception {
    byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return api.node.post(
        "/api/v1" + path, "application/json", bytes, "X-API-Key", api.admin, header, value);
  }
}
