package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code message.send} on a coordinator that has no workers at all. */
final class MessageSendTest {

  private static final String CATALOG =
      """
      rules:
        - {id: pay, when: {expr: t == "pay"}, actions: [{workflow: pay}]}
        - {id: paid, when: {expr: t == "paid"}, actions: [{workflow: paid}]}
        - {id: loop, when: {expr: t == "loop"}, actions: [{workflow: loop}]}
        - {id: raw, when: {expr: t == "raw"}, actions: [{workflow: raw}]}
      workflows:
        - id: pay
          tasks:
            - id: tell
              task: message.send
              params: {message: {t: paid, message_id: data, sum: {ref: message.sum}}, key: 7}
              idempotency_key: {ref: message.order}
              locality: {expr: 'require(gpu: "yes")'}
          output: {sent: {ref: tell.result}}
        - id: paid
          tasks: [{id: tell, task: message.send, params: {message: {t: nothing}}}]
          output: {sum: {ref: message.sum}, accepted: {ref: tell.result.accepted}}
        - id: loop
          tasks:
            - id: each
              foreach: {in: {expr: "[1]"}, as: n}
              tasks: [{id: again, task: message.send, params: {message: {t: loop}}}]
        - id: raw
          tasks: [{id: tell, task: message.send, params: {message: {ref: message.body}}}]
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG, "execute.capacity", "0");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldSendOneMessageForEachIdempotencyKey() throws Exception {
    // when
    JsonObject first = sent(node.result("{\"t\":\"pay\",\"order\":\"o1\",\"sum\":5}"));
    JsonObject second = sent(node.result("{\"t\":\"pay\",\"order\":\"o1\",\"sum\":5}"));
    JsonObject other = node.result("{\"t\":\"pay\",\"order\":\"o1\",\"sum\":6}");

    // then
    assertEquals("o1 false", first.getString("message_id") + " " + first.getValue("duplicate"));
    assertEquals(first.copy().put("duplicate", true), second);
    assertEquals("message_refused", other.getJsonObject("error").getString("code"));
    String started = first.getJsonArray("instances").getString(0);
    LocalCluster.await("the end", () -> node.instance(started).getValue("output") != null);
    assertEquals(
        new JsonObject().put("sum", 5).put("accepted", false),
        node.instance(started).getJsonObject("output"));
  }

  @Test
  void shouldAcceptAKeyThatIsLongerThanAMessageId() throws Exception {
    // when
    JsonObject sent =
        sent(node.result("{\"t\":\"pay\",\"order\":\"" + "o".repeat(200) + "\",\"sum\":5}"));

    // then
    assertTrue(sent.getString("message_id").matches("[0-9a-f]{64}"), sent::encode);
  }

  @Test
  void shouldEndAChainThatStartsItself() throws Exception {
    // when
    node.send("{\"t\":\"loop\"}");

    // then
    String path = "/api/v1/instances?workflow=loop&status=";
    LocalCluster.await("a failure", () -> count(path + "failed") == 1);
    LocalCluster.await("16 messages", () -> count(path + "completed") == 16);
    JsonObject last = node.json(path + "failed").getJsonArray("instances").getJsonObject(0);
    JsonObject error = node.instance(last.getString("workflow_instance_id")).getJsonObject("error");
    assertEquals("chain_too_deep", error.getString("code"));
  }

  @Test
  void shouldRejectAMessageThatIsNoMap() throws Exception {
    // when
    JsonObject result = node.result("{\"t\":\"raw\",\"body\":[{\"t\":\"paid\"}]}");

    // then
    assertEquals("bad_input", result.getJsonObject("error").getString("code"));
  }

  private static int count(String path) {
    return node.json(path).getJsonArray("instances").size();
  }

  private static JsonObject sent(JsonObject result) {
    assertEquals("completed", result.getString("status"), result::encode);
    return result.getJsonObject("output").getJsonObject("sent");
  }
}
