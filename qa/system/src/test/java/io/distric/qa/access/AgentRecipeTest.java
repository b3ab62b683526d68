package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe for an agent on a node. A local server plays the model and the shop. */
final class AgentRecipeTest {

  private static final List<Integer> REFUNDS = new CopyOnWriteArrayList<>();

  @TempDir private static Path dir;
  private static HttpServer server;
  private static ScopedNode api;
  private static String web;
  private static String viewer;

  @BeforeAll
  static void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    serve("/v1/chat/completions", AgentRecipeTest::complete);
    serve("/search", _ -> JsonObject.of("note", "internal"));
    serve(
        "/refunds",
        body -> JsonObject.of("ok", REFUNDS.add(body.getJsonObject("args").getInteger("sum"))));
    server.start();
    Path secrets = Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("llm_key"), "key-of-the-test");
    api = new ScopedNode(dir, "secrets.dir", secrets.toString());
    String rules =
        Files.readString(Path.of("../../docs/recipes/agent.md"))
            .split("```.*\n", -1)[1]
            .replaceAll(
                "https://\\w+\\.example\\.com",
                "http://127.0.0.1:" + server.getAddress().getPort());
    api.run(0, api.admin, "apply -f " + Files.writeString(dir.resolve("agent.distric"), rules));
    web = api.key("web --role client");
    viewer = api.key("page --role viewer --hide-data");
  }

  @AfterAll
  static void stop() {
    server.stop(0);
    api.close();
  }

  @Test
  void shouldPayOnlyApprovedRefundsAndShowTheProgress() throws Exception {
    // given
    String boss = api.key("boss --role client,supervisor");
    String chat = say("ann", "find_order", "").getJsonArray("instances").getString(0);
    assertEquals("4 messages", reply("ann", "find_order"));
    assertEquals("4 messages", reply("bob", "invented"));
    List<String> steps = new ArrayList<>();
    List<Integer> answers = new ArrayList<>();
    say("ann", "refund 20", "");
    say("ann", "refund 30", "");

    // when
    EventLog.readWithTicket(
        ticket(chat, true),
        api.node.node().url(),
        event -> {
          assertFalse(event.encode().contains("internal"), event::encode);
          JsonObject data = event.getJsonObject("data");
          if (event.getString("type").equals("task.started")
              && !data.getString("workflow_id").equals("chat")) {
            steps.add(data.getString("task_definition_id"));
            if (steps.getLast().equals("review")) {
              answers.add(approve(boss, data.getString("workflow_instance_id")));
              answers.add(approve(boss, data.getString("workflow_instance_id")));
            }
          }
          return steps.size() == 5;
        });

    // then
    assertEquals(List.of("find", "review", "pay", "review", "pay"), steps);
    assertEquals("12 messages", reply("ann", "refund 30"));
    assertEquals("8 messages", reply("ann", "refund 20"));
    assertEquals(List.of(20, 30), REFUNDS);
    assertEquals(List.of(200, 409, 200, 409), answers);
  }

  @Test
  void shouldShowNoChildrenWithATicketForOnlyTheInstance() throws Exception {
    // given
    String chat = say("eve", "find_order", "").getJsonArray("instances").getString(0);
    String ticket = ticket(chat, false);

    // when
    int status =
        api.node
            .get(
                "/api/v1/stream?children=true&workflow_instance_id=" + chat + "&ticket=" + ticket,
                "Accept",
                "text/event-stream")
            .statusCode();

    // then
    assertEquals(403, status);
    EventLog.readWithTicket(
        ticket,
        api.node.node().url(),
        event -> {
          JsonObject data = event.getJsonObject("data");
          assertEquals(chat, data.getString("workflow_instance_id"));
          return data.getString("task_definition_id", "").equals("turns[1].ask");
        });
  }

  private static JsonObject say(String user, String text, String query) throws Exception {
    String id = user + text.replace(' ', '-');
    JsonObject message =
        JsonObject.of("type", "chat", "user", user, "text", text, "message_id", id);
    return LocalNode.object(api.post(web, "/messages" + query, message.encode()));
  }

  private static String reply(String user, String text) throws Exception {
    JsonObject answer = say(user, text, "?wait=state&timeout=2m");
    assertTrue(
        answer.containsKey("signal_reply"), answer + api.get(api.admin, "/dead-letters").body());
    return answer.getJsonObject("signal_reply").getString("text");
  }

  private static String ticket(String chat, boolean children) throws Exception {
    JsonObject filter = JsonObject.of("workflow_instance_id", chat, "children", children);
    String body = JsonObject.of("path", "/api/v1/stream", "filter", filter).encode();
    return LocalNode.object(api.post(viewer, "/tickets", body)).getString("ticket");
  }

  private static int approve(String key, String tool) {
    String answer = "{\"name\":\"reviewed\",\"step\":\"review\",\"payload\":{\"ok\":true}}";
    return assertDoesNotThrow(() -> api.post(key, "/instances/" + tool + "/signals", answer))
        .statusCode();
  }

  /** Calls the tool that the user names, and then answers with the length of the history. */
  private static JsonObject complete(JsonObject request) {
    JsonArray messages = request.getJsonArray("messages");
    JsonObject last = messages.getJsonObject(messages.size() - 1);
    JsonObject message =
        JsonObject.of("role", "assistant", "content", messages.size() + " messages");
    if (last.getString("role").equals("user")) {
      String[] words = last.getString("content").split(" ", -1);
      String arguments = words.length > 1 ? "{\"sum\":" + words[1] + "}" : "{\"malformed\":";
      JsonObject call =
          JsonObject.of(
              "id", "1", "function", JsonObject.of("name", words[0], "arguments", arguments));
      message.putNull("content").put("tool_calls", JsonArray.of(call));
    }
    return JsonObject.of("choices", JsonArray.of(JsonObject.of("message", message)));
  }

  private static void serve(String path, UnaryOperator<JsonObject> handler) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            String request =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] body = handler.apply(new JsonObject(request)).toBuffer().getBytes();
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
  }
}
