package io.distric.qa.workflows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Against {@code until}, a direct signal counts with its first arrival in each restart. */
final class RepeatedSignalsNodeTest {

  private static final String CATALOG =
      """
      workflows:
        - id: bill
          key: {ref: input.id} # intended: R490
          tasks:
            - {id: open, wait: {signal: open}}
            - {id: payment, after: [open], wait: {signal: paid}, until: {ref: input.due}}
      """;

  @TempDir private Path dir;
  private LocalNode node;
  private String first;
  private String last;

  @AfterEach
  void stop() {
    node.close();
  }

  /** Each way after the first follows a restart. The first record of the signal lasts a day. */
  @ParameterizedTest
  @CsvSource({
    "1, key key key key",
    "1, old old old",
    "1, new new new new",
    "1, old none none old",
    "1, old none none new",
    "1, old none key new",
    "4, old old none new",
    "4, key none key key"
  })
  void shouldKeepTheFirstArrivalThroughAllRestarts(String partitions, String ways)
      throws Exception {
    // given
    start(partitions);
    String[] way = ways.split(" ", -1);
    pay(way[0], 10);

    // when
    for (int i = 1; i < way.length; i++) {
      restartAfter(way[i - 1].equals("none") ? "1h" : "10h");
      pay(way[i], 10);
    }

    // then
    assertEquals("completed", result());
  }

  @Test
  void shouldKeepTheFirstArrivalWhenTheNodeStartsAgain() throws Exception {
    // given
    Duration ago = Duration.ofHours(25);
    node = LocalNode.inThePast(ago, dir, CATALOG);
    open(Instant.now().minus(ago));
    pay("key", 10);
    restartAfter("2h");
    pay("key", 10);

    // when
    node.close();
    node = LocalNode.start(dir, CATALOG);
    restart();
    pay("key", 10);

    // then
    assertEquals("completed", result());
  }

  @Test
  void shouldNotGiveTheTimeToAnotherSignalWithTheSameKey() throws Exception {
    // given
    start("1");
    pay("old", 10);
    restartAfter("2h");

    // when
    pay("new", 20);

    // then
    assertEquals("failed", result());
  }

  private void start(String partitions) throws Exception {
    node = LocalNode.withTestClock(dir, CATALOG, "coordinate.partitions", partitions);
    open(Instant.now());
  }

  private void open(Instant now) throws Exception {
    String due = now.plus(Duration.ofHours(1)).toString();
    JsonObject receipt = post("workflows/bill/run", JsonObject.of("id", "b", "due", due).encode());
    first = receipt.getJsonArray("instances").getString(0);
    last = first;
  }

  private void pay(String way, int amount) throws Exception {
    if (way.equals("none")) {
      return;
    }
    String path =
        way.equals("key")
            ? "workflows/bill/signals?business_key=b"
            : "instances/" + (way.equals("old") ? first : last) + "/signals";
    JsonObject signal = JsonObject.of("name", "paid", "payload", JsonObject.of("amount", amount));
    JsonObject receiver = post(path, signal.encode(), "Idempotency-Key", "k");
    assertEquals(last, receiver.getString("workflow_instance_id"));
  }

  private void restartAfter(String time) throws Exception {
    post("clock/advance?timeout=60s&by=" + time, "");
    restart();
  }

  private void restart() throws Exception {
    post("instances/" + last + "/cancel", "");
    last = post("instances/" + last + "/retry", "").getString("workflow_instance_id");
  }

  private String result() throws Exception {
    post("instances/" + last + "/signals", "{\"name\":\"open\"}");
    return node.json("/api/v1/instances/" + last + "?wait=result").getString("status");
  }

  private JsonObject post(String path, String body, String... headers) throws Exception {
    HttpResponse<String> answer =
        node.post("/api/v1/" + path, "application/json", body.getBytes(UTF_8), headers);
    assertTrue(answer.statusCode() < 300, answer.body());
    return LocalNode.object(answer);
  }
}
