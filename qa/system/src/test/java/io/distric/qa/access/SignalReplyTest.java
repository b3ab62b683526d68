package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.Signal;
import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each sender gets the reply of the round that has taken its signal. */
final class SignalReplyTest {

  private static final String CATALOG =
      """
      rule draw { when type == "draw"  signal tickets.drawn with { key: desk } }
      rule any { when type == "any"  signal tickets.drawn with { key: desk, start: { desk: desk } } }
      workflow tickets {
        key input.desk // intended: R490
        repeat draws: until draws.number == 50 with { max: 50 } {
          carry number: 0 then draws.number + 1
          wait draw: signal("drawn")
          task print: core.noop after draw
          reply { number: draws.number, desk: "desk-${input.desk}" }
        }
      }
      """;

  private static final String WAIT = "wait=state&timeout=2m";
  private static final String DRAWN = "{\"name\":\"drawn\"}";

  @TempDir private static Path dir;
  private static ScopedNode api;
  private static String caller;

  @BeforeAll
  static void start() throws Exception {
    api = new ScopedNode(dir);
    api.run(0, api.admin, "apply -f " + Files.writeString(dir.resolve("a.distric"), CATALOG));
    caller = api.key("caller --role client");
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @Test
  void shouldGiveFiftyCallersFiftyNumbersAndRepeatThem() throws Exception {
    // given
    open("a");
    List<Callable<JsonObject>> calls =
        IntStream.range(0, 50)
            .<Callable<JsonObject>>mapToObj(
                n -> () -> n % 2 == 0 ? signal("a", n) : message("draw", "a", n))
            .toList();

    // when
    List<Integer> numbers = numbers(calls);

    // then
    assertEquals(IntStream.rangeClosed(1, 50).boxed().toList(), numbers.stream().sorted().toList());
    assertEquals(numbers, numbers(calls));
  }

  @Test
  void shouldReplyToSignalsThatStartAnInstanceOrPassToTheNextOne() throws Exception {
    // given
    List<Callable<JsonObject>> calls =
        IntStream.range(0, 55)
            .<Callable<JsonObject>>mapToObj(n -> () -> message("any", "e", n))
            .toList();

    // when
    List<Integer> numbers = numbers(calls);

    // then
    assertEquals(
        IntStream.range(0, 55).mapToObj(n -> n % 50 + 1).sorted().toList(),
        numbers.stream().sorted().toList());
    assertEquals(numbers, numbers(calls));
  }

  @Test
  void shouldShowTheReplyInTheCommandLineAndTheLibrary() throws Exception {
    // given
    String id = open("b");

    // when
    String out = api.run(0, caller, "instance signal " + id + " drawn --wait-state").out();

    // then
    assertTrue(out.lines().anyMatch(it -> it.matches("signal_reply +\\{\"number\":1,.*")), out);
    Client client = Client.builder().url(api.node.node().url()).key(caller).build();
    var answer =
        client.instance(id).signalAndAwaitState(new Signal("drawn", null), Duration.ofMinutes(2));
    assertEquals("desk-b", answer.signalReply().orElseThrow().text("desk"));
  }

  @Test
  void shouldHideTheReplyFromAClientWithoutData() throws Exception {
    // given
    String path = "/instances/" + open("c") + "/signals?" + WAIT;

    // when
    JsonObject answer =
        LocalNode.object(api.post(api.key("blind --role operator --hide-data"), path, DRAWN));

    // then
    assertEquals(JsonObject.of("hidden", true), answer.getJsonObject("signal_reply"));
  }

  @Test
  void shouldEraseTheReplyWithItsInstance() throws Exception {
    // given
    open("d");
    assertEquals("desk-d", signal("d", 1).getJsonObject("signal_reply").getString("desk"));

    // when
    String out = api.run(0, api.admin, "erase --workflow tickets --business-key d --cancel").out();

    // then
    String action =
        Pattern.compile("[0-9a-f]{16}").matcher(out).results().findFirst().orElseThrow().group();
    api.run(0, api.admin, "bulk watch " + action);
    assertEquals(List.of(), FileSearch.filesWith("desk-d", dir));
    assertFalse(signal("d", 1).containsKey("signal_reply"));
  }

  private static String open(String desk) throws Exception {
    String input = JsonObject.of("desk", desk).encode();
    return LocalNode.object(api.post(api.admin, "/workflows/tickets/run", input))
        .getJsonArray("instances")
        .getString(0);
  }

  private static JsonObject signal(String desk, int n) throws Exception {
    String path = "/api/v1/workflows/tickets/signals?business_key=" + desk + "&" + WAIT;
    return LocalNode.object(
        api.node.post(
            path,
            "application/json",
            DRAWN.getBytes(StandardCharsets.UTF_8),
            "X-API-Key",
            caller,
            "Idempotency-Key",
            desk + n));
  }

  private static JsonObject message(String type, String desk, int n) throws Exception {
    String body = JsonObject.of("type", type, "desk", desk, "message_id", desk + n).encode();
    return LocalNode.object(api.post(caller, "/messages?" + WAIT, body));
  }

  private static List<Integer> numbers(List<Callable<JsonObject>> calls) throws Exception {
    List<Integer> numbers = new ArrayList<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<JsonObject> call : threads.invokeAll(calls)) {
        JsonObject answer = call.get();
        assertTrue(answer.containsKey("signal_reply"), answer::encode);
        numbers.add(answer.getJsonObject("signal_reply").getInteger("number"));
      }
    }
    return numbers;
  }
}
