package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.DeadLetters;
import io.distric.client.Definition;
import io.distric.client.Message;
import io.distric.client.model.DeadLetter;
import io.distric.qa.fixtures.EventPage;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose dead letters reach their limit. */
final class DeadLetterLimitNodeTest {

  private static final String LIMIT = "coordinate.deadLetterBytesMax";

  private static final String CATALOG =
      """
      rule decline { when decline is present  run application {} with { key: decline } } // intended: R490
      rule lose { when lose is present  run loan {} }
      rule open { when open is present  run account {} with { key: open } } // intended: R490
      rule pay { when pay is present  signal account.payment { amount: amount } with { key: pay } }
      rule close { when close is present  signal account.closed with { key: close } }
      workflow application { fail declined: "declined" }
      workflow loan { wait bank: signal("never") with { timeout: 1ms } }
      workflow account { wait closed: signal("closed")  wait last: signal("payment") after closed }
      """;

  @Test
  void shouldRemoveRefusalsBeforeAnOlderFailureAndReportThem(@TempDir Path dir) throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []", LIMIT, "2Ki")) {
      // given
      Client client = client(node);
      String loan = node.result("{\"lose\": 1}").getString("workflow_instance_id");

      // when
      for (int i = 0; i < 12; i++) {
        var _ = client.messages().send(Message.of(Map.of("decline", "d" + i)));
      }

      // then
      JsonObject removed = event(node, "dead_letter.removed");
      assertEquals("fail_step", removed.getString("kind"));
      assertEquals("d0", removed.getString("business_key"));
      assertEquals("declined", removed.getJsonObject("error").getString("code"));
      assertTrue(letters(client).contains(loan));
      LocalCluster.await(
          "the counter",
          () ->
              node.get("/metrics")
                  .body()
                  .matches(
                      "(?s).*distric_dead_letters_removed_total\\{kind=\"fail_step\"} [1-9].*"));
      String doctor = node.get("/api/v1/cluster/findings").body();
      assertTrue(doctor.contains("% of " + LIMIT), doctor);
    }
  }

  @Test
  void shouldRefuseOnlyNewWorkIfItKeepsAllDeadLetters(@TempDir Path dir) throws Exception {
    try (LocalNode node =
        LocalNode.start(dir, "rules: []", LIMIT, "100", "coordinate.keepDeadLetters", "true")) {
      // given
      Client client = client(node);
      node.send("{\"open\": \"a\"}");
      String first = node.result("{\"decline\": \"d\"}").getString("workflow_instance_id");

      // when
      HttpResponse<String> refused = node.send("{\"open\": \"b\"}");
      node.send("{\"pay\": \"a\", \"amount\": 1}");
      node.send("{\"pay\": \"a\", \"amount\": 2}");
      node.send("{\"close\": \"a\"}");
      byte[] input = "{\"input\": {}}".getBytes(StandardCharsets.UTF_8);
      HttpResponse<String> restarted =
          node.post("/api/v1/instances/" + first + "/restart", "application/json", input);

      // then
      assertEquals(429, refused.statusCode(), refused::body);
      assertTrue(refused.body().contains("coordinate.keepDeadLetters"), refused::body);
      assertEquals(
          JsonObject.of("amount", 2), event(node, "signal.unused").getJsonObject("payload"));
      assertTrue(restarted.statusCode() < 300, restarted::body);
      assertEquals(1, letters(client).size());
      var _ = client.deadLetters().discard(letters(client));
      assertEquals(202, node.send("{\"open\": \"b\"}").statusCode());
    }
  }

  private static Client client(LocalNode node) {
    Client client = Client.builder().url(node.node().url()).build();
    var _ = client.catalog().apply(Definition.language(CATALOG));
    return client;
  }

  private static List<String> letters(Client client) {
    return client.deadLetters().list(DeadLetters.Filter.ALL).stream()
        .map(DeadLetter::instanceId)
        .toList();
  }

  private static JsonObject event(LocalNode node, String type) throws Exception {
    return EventPage.read(node, "type=" + type, "", _ -> true).getFirst().getJsonObject("data");
  }
}
