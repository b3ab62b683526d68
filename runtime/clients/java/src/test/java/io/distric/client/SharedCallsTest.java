package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.ScriptedNode.Seen;
import io.distric.client.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.function.Function;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simultaneous calls. The id of a start is also its instance and its output. */
@Timeout(120)
final class SharedCallsTest {
  private final ScriptedNode node = new ScriptedNode();
  private final ThreadLocal<String> key = new ThreadLocal<>();
  private final Client client = Client.builder().url(node.url()).keyFrom(key::get).build();
  private final Map<String, Object> results = new ConcurrentHashMap<>();
  private final Map<String, Thread> callers = new ConcurrentHashMap<>();
  private List<String> keys = List.of("0", "1");

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldShareRequestsOnlyAmongCallsWithTheSameKey() throws Exception {
    // when
    callUntil("/outputs", items(id -> "'instances':['" + id + "']"));

    // then
    results.forEach((id, result) -> assertEquals(id, result));
    for (Seen list : seen("/starts")) {
      for (String id : ids(list)) {
        assertTrue(id.startsWith(list.header("X-API-Key")));
        assertFalse(sentAlone(id));
      }
    }
  }

  @Test
  void shouldStartAloneAtAnOlderNode() throws Exception {
    expectRepetitions((exchange, _) -> ScriptedNode.send(exchange, 404, "{}"));
  }

  @Test
  @Timeout(50) // shorter than a suspension
  void shouldSuspendOnlyTheRefusedKeyAndWarnOnce() throws Exception {
    // given
    List<String> warnings = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger("io.distric.client");
    log.setFilter(line -> warnings.add(line.getMessage()));
    try {
      keys = List.of("0");
      expectRepetitions((exchange, _) -> ScriptedNode.send(exchange, 403, "{\"detail\":\"no\"}"));
      node.seen.clear();

      // when
      keys = List.of("0", "1");
      callUntil("/starts", (exchange, _) -> ScriptedNode.send(exchange, 403, "{}"));
    } finally {
      log.setFilter(null);
    }

    // then
    assertEquals(List.of(), listsOf("0"));
    assertEquals(1, warnings.stream().filter(it -> it.contains("(status 403")).count());
    assertTrue(warnings.toString().contains("(status 403: no)"), warnings::toString);
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 422})
  @Timeout(50) // shorter than a suspension
  void shouldKeepSharingAfterAnErrorOfACaller(int status) throws Exception {
    // given
    keys = List.of("0");
    expectRepetitions((exchange, _) -> ScriptedNode.send(exchange, status, "{}"));

    // when
    callUntil("/outputs", items(id -> "'instances':['" + id + "']"));

    // then
    results.forEach((id, result) -> assertEquals(id, result));
  }

  @Test
  @Timeout(50) // shorter than a suspension
  void shouldHalveAListThatIsTooLarge() throws Exception {
    // given
    keys = List.of("0");
    ScriptedNode.Answer proxy =
        (exchange, list) -> ScriptedNode.send(exchange, ids(list).size() < 4 ? 202 : 413, "[]");
    int refused;
    do {
      callUntil("/starts", proxy);
      refused = longestList();
      node.seen.clear();
    } while (refused < 4);

    // when
    callUntil("/starts", proxy);

    // then
    assertTrue(longestList() <= refused / 2);
  }

  @Test
  void shouldRepeatStartsAfterALostAnswer() throws Exception {
    expectSingleStarts((exchange, _) -> exchange.close());
  }

  @Test
  void shouldRepeatStartsWithoutAnItem() throws Exception {
    expectRepetitions((exchange, _) -> ScriptedNode.send(exchange, 202, "[]"));
  }

  @Test
  void shouldRepeatStartsAfterAFailureOfAProxy() throws Exception {
    expectSingleStarts((exchange, _) -> ScriptedNode.send(exchange, 502, "down"));
  }

  @Test
  void shouldRepeatStartsThatHaveReachedALimit() throws Exception {
    expectRepetitions(items(_ -> "'error':" + ScriptedNode.problem(429, "DC-1011", "")));
  }

  @Test
  void shouldNotRepeatForbiddenStarts() throws Exception {
    // when
    callUntil("/starts", items(_ -> "'error':" + ScriptedNode.problem(403, "DC-5170", "")));

    // then
    for (String id : ids(seen("/starts").getFirst())) {
      assertFalse(assertInstanceOf(ProblemException.class, results.get(id)).isOutcomeUnknown());
      assertFalse(sentAlone(id));
    }
  }

  @Test
  void shouldEndOnlyTheCallThatIsInterrupted() throws Exception {
    // when
    callUntil("/starts", (_, list) -> callers.get(ids(list).getFirst()).interrupt());

    // then
    List<String> ids = ids(seen("/starts").getFirst());
    assertTrue(
        assertInstanceOf(CallInterruptedException.class, results.get(ids.getFirst()))
            .isOutcomeUnknown());
    ids.stream().skip(1).forEach(id -> assertEquals(id, results.get(id)));
  }

  private void expectSingleStarts(ScriptedNode.Answer toList) throws Exception {
    long began = System.nanoTime();
    expectRepetitions(toList);
    String refused = seen("/starts").getFirst().header("X-API-Key");
    int lists = listsOf(refused).size();
    callTogether();
    boolean mayShareAgain = Duration.ofNanos(System.nanoTime() - began).toSeconds() >= 3;
    assertTrue(mayShareAgain || listsOf(refused).size() == lists);
  }

  private void expectRepetitions(ScriptedNode.Answer toList) throws Exception {
    callUntil("/starts", toList);
    results.forEach((id, result) -> assertEquals(id, result));
    assertTrue(results.keySet().stream().allMatch(this::sentAlone));
  }

  /** The scheduler decides which calls meet, so this repeats them until a route was used. */
  private void callUntil(String route, ScriptedNode.Answer toList) throws Exception {
    node.always(
        (exchange, request) -> {
          if (request.uri().getPath().endsWith("/starts")) {
            toList.send(exchange, request);
          } else {
            // Otherwise each answer waits for a delayed acknowledgement of TCP.
            exchange.getResponseHeaders().add("Connection", "close");
            ScriptedNode.send(exchange, 200, Json.write(answer(request)));
          }
        });
    while (seen(route).isEmpty()) {
      callTogether();
    }
  }

  private void callTogether() throws InterruptedException {
    Phaser together = new Phaser(16);
    for (int i = 0; i < 16; i++) {
      String id = keys.get(i % keys.size()) + "-" + callers.size();
      callers.put(id, new Thread(() -> call(id, together)));
      callers.get(id).start();
    }
    for (Thread caller : callers.values()) {
      caller.join();
    }
    assertEquals(callers.keySet(), results.keySet());
  }

  private void call(String id, Phaser together) {
    key.set(id.substring(0, 1));
    together.arriveAndAwaitAdvance();
    try {
      results.put(
          id, client.run("w", Map.of(), RunOptions.NONE.id(id)).result(Duration.ofMinutes(1)));
    } catch (DistricException e) {
      results.put(id, e);
    }
  }

  private static Object answer(Seen request) {
    String last = request.uri().getPath().replaceFirst(".*/", "");
    return switch (last) {
      case "run" -> Map.of("instances", List.of(request.header("Idempotency-Key")));
      case "outputs" -> {
        List<String> ids =
            List.of(request.uri().getQuery().replaceAll("instances=|&.*", "").split(","));
        var first = Map.of("workflow_instance_id", ids.getFirst(), "output", ids.getFirst());
        yield Map.of("outputs", List.of(first), "open", ids.subList(1, ids.size()));
      }
      default ->
          Map.of("status", "completed", "completed_at", "2026-01-31T08:00:00Z", "output", last);
    };
  }

  private static ScriptedNode.Answer items(Function<String, String> fields) {
    return (exchange, list) -> {
      List<String> items = new ArrayList<>();
      ids(list).forEach(id -> items.add("{'index':" + items.size() + "," + fields.apply(id) + "}"));
      ScriptedNode.send(exchange, 202, items.toString().replace('\'', '"'));
    };
  }

  private static List<String> ids(Seen list) {
    return Json.parseObject("{\"all\":" + list.body() + "}")
        .objects("all", it -> it.object("headers").text("Idempotency-Key"));
  }

  private int longestList() {
    return seen("/starts").stream().mapToInt(list -> ids(list).size()).max().orElseThrow();
  }

  private List<Seen> listsOf(String access) {
    return seen("/starts").stream().filter(it -> access.equals(it.header("X-API-Key"))).toList();
  }

  private boolean sentAlone(String id) {
    return seen("/run").stream().anyMatch(it -> id.equals(it.header("Idempotency-Key")));
  }

  private List<Seen> seen(String route) {
    return node.seen.stream().filter(it -> it.uri().getPath().endsWith(route)).toList();
  }
}
