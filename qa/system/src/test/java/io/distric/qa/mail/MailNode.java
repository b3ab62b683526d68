package io.distric.qa.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node whose workflows send their input as a mail. */
record MailNode(LocalNode node) implements AutoCloseable {

  static final String PASSWORD = "horse-battery-17";

  private static final String PASSED =
      Stream.of("server from from_name to cc bcc reply_to subject user authorities tls".split(" "))
          .map(it -> it + ": {ref: input." + it + "}")
          .collect(Collectors.joining(", ", "html: {expr: raw(input.html)}, ", ""));

  private static final String WORKFLOW =
      """
        - id: %s
          defaults: {strict_values: false, auto_retry: false}
          tasks:
            - {id: mail, task: smtp.send, params: {%s, %s}, optional: true, %s}
          output: {stands: {ref: mail.effect_stands}}
      """;
  private static final String TEXT = "text: {ref: input.text}";
  private static final String SECRET = "{expr: 'secret(\"mail\")'}";
  private static final String RETRY = "retry: {attempts: 2, backoff: 1ms}";

  static MailNode start(Path dir, String... settings) throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("mail"), PASSWORD);
    String catalog =
        "workflows:\n"
            + WORKFLOW.formatted("plain", PASSED, TEXT, RETRY)
            + WORKFLOW.formatted("hurried", PASSED, TEXT, "timeout: 5s")
            + WORKFLOW.formatted("login", PASSED, TEXT + ", password: " + SECRET, RETRY)
            + WORKFLOW.formatted("telling", PASSED, "text: " + SECRET, RETRY);
    return new MailNode(
        LocalNode.start(
            dir,
            catalog,
            Stream.concat(
                    Stream.of(
                        "secrets.dir",
                        secrets.toString(),
                        "execute.privateHosts",
                        "127.0.0.1,localhost"),
                    Stream.of(settings))
                .toArray(String[]::new)));
  }

  static JsonObject mail(String server) {
    return JsonObject.of(
        "server",
        server,
        "from",
        "shop@example.test",
        "to",
        "ann@example.test",
        "subject",
        "Hello",
        "text",
        "Hello");
  }

  /** Returns the task when it has ended, with its {@code effect_stands} as {@code stands}. */
  JsonObject send(String workflow, JsonObject mail) throws Exception {
    byte[] input = mail.encode().getBytes(StandardCharsets.UTF_8);
    JsonObject receipt =
        LocalNode.object(
            node.post("/api/v1/workflows/" + workflow + "/run", "application/json", input));
    JsonObject instance =
        node.json(
            "/api/v1/instances/" + receipt.getJsonArray("instances").getString(0) + "?wait=result");
    assertFalse(instance.encode().contains(PASSWORD));
    return instance
        .getJsonArray("tasks")
        .getJsonObject(0)
        .mergeIn(instance.getJsonObject("output"));
  }

  /** Asserts the error code of a task, or its status if it has no error. */
  static void assertEnd(String expected, JsonObject task) {
    JsonObject error = task.getJsonObject("error");
    assertEquals(
        expected, error == null ? task.getString("status") : error.getString("code"), task::encode);
  }

  @Override
  public void close() {
    node.close();
  }
}
