package io.distric.qa.workflows;

import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A claim is withdrawn while its approval is open, and only an earlier step waits for that. */
final class WaitingSignalsNodeTest {

  private static final String KEY = "dk_" + "k".repeat(40);
  private static final String RULES =
      """
      rules:
        - id: filed
          when: {expr: kind == "filed"}
          actions: [{workflow: claim, params: {id: {ref: id}}}]
        - id: withdraw
          when: {expr: kind == "withdrawn"}
          actions: [{signal: withdrawn, to: claim, key: {ref: id}, payload: {why: {ref: why}}}]
      workflows:
        - id: claim
          key: {ref: input.id}
          once: 1d
          tasks:
            - {id: early, wait: {signal: withdrawn}, if: input.id == "early"}
            - {id: review, wait: {approval: reviewed}, roles: [finance], after: [early]}
      """;

  @TempDir private Path dir;
  private LocalNode node;

  @BeforeEach
  void start() throws Exception {
    node = LocalNode.start(dir, RULES, "http.insecure", "false", "http.key", KEY);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldShowAWaitingSignalAndListItAtTheEnd() throws Exception {
    // given
    String id =
        post("messages", "{'kind':'filed','id':'c'}").getJsonArray("instances").getString(0);
    post("messages", "{'kind':'withdrawn','id':'c','why':'mistake'}");
    assertTrue(run("instance list --waiting-for reviewed", KEY).contains("withdrawn"));
    assertTrue(run("instance why " + id, KEY).contains("no step has taken the signal 'withdrawn'"));
    assertTrue(run("instance show " + id, KEY).contains("{\"why\":\"mistake\"}"));
    String support =
        run("token create s --role viewer --hide-data", KEY).lines().findFirst().orElseThrow();
    String hidden = run("instance show " + id, support);
    assertTrue(hidden.contains("'withdrawn'"), hidden);
    assertFalse(hidden.contains("mistake"), hidden);
    post("instances/" + id + "/signals", "{'name':'withdrawn','drop':true}");

    // when
    run("instance cancel " + id, KEY);

    // then
    JsonArray entries =
        object(node.get("/api/v1/dead-letters/requests", "X-API-Key", KEY))
            .getJsonArray("requests");
    assertEquals(1, entries.size(), entries::encode);
    assertEquals("withdraw", entries.getJsonObject(0).getString("rule_id"));
    assertEquals(id, entries.getJsonObject(0).getString("workflow_instance_id"));
    post("messages", "{'kind':'withdrawn','id':'c','why':'late'}");
    String why = run("instance why " + id, KEY);
    assertTrue(why.contains("the signal 'withdrawn' was not used: the instance has ended"), why);
    assertTrue(why.contains("the signal 'withdrawn' was not used: no running instance"), why);
    String limited = run("instance why " + id, support);
    assertTrue(limited.contains("the signal 'withdrawn' was not used"), limited);
  }

  @Test
  void shouldKeepASignalThatOvertakesItsStart() throws Exception {
    // given
    String withdrawal = "{'message_id':'w','kind':'withdrawn','id':'early','why':'mistake'}";
    assertEquals("kept", status(post("messages", withdrawal)));

    // when
    post("messages", "{'kind':'filed','id':'early'}");

    // then
    assertEquals("delivered", status(post("messages", withdrawal)));
    assertTrue(run("instance list --waiting-for reviewed", KEY).contains("early"));
  }

  private static String status(JsonObject receipt) {
    return receipt.getJsonArray("signals").getJsonObject(0).getString("status");
  }

  private JsonObject post(String path, String body) throws Exception {
    byte[] json = body.replace('\'', '"').getBytes(UTF_8);
    HttpResponse<String> answer =
        node.post("/api/v1/" + path, "application/json", json, "X-API-Key", KEY);
    assertEquals(2, answer.statusCode() / 100, answer::body);
    return object(answer);
  }

  private String run(String command, String key) {
    Console console = new Console();
    var _ = console.run(command + " --url " + node.node().url() + " --key " + key);
    return console.out() + console.err();
  }
}
