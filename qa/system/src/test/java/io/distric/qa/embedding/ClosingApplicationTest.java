package io.distric.qa.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.WorkerVerticle;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a {@link WorkerVerticle} whose tasks use a client of the application. */
final class ClosingApplicationTest {

  private static final String CATALOG =
      """
      rules: [{id: r, actions: [{workflow: w}]}]
      workflows:
        - id: w
          tasks: [{id: t, task: shop.call, OPTION}]
          output: {result: {ref: t.result}}
      """;

  private final Vertx first = Vertx.vertx();
  private final Vertx second = Vertx.vertx();
  private final HeldCalls calls = new HeldCalls();

  @TempDir private Path dir;

  private record Call(String name, HttpClient client, String url) implements TaskPlugin {
    @Override
    public TaskOutcome execute(TaskContext task) {
      RequestOptions request =
          new RequestOptions().setAbsoluteURI(url).putHeader("Idempotency-Key", task.taskId());
      client.request(request).compose(it -> it.send()).await();
      return TaskOutcome.completed(
          Map.of("a", JsonObject.of("b", JsonArray.of(1, JsonObject.of()))));
    }
  }

  private record Decline(String name, Call bank) implements TaskPlugin {
    @Override
    public TaskOutcome execute(TaskContext task) {
      bank.execute(task);
      return TaskOutcome.rejected("card_declined", "the bank has declined the card");
    }
  }

  @AfterEach
  void close() {
    Future.join(first.close(), second.close()).await();
    calls.close();
  }

  @Test
  void shouldStartTasksElsewhereThatFailWhileVertxCloses() throws Exception {
    try (LocalNode node = node("retry: {attempts: 1}")) {
      // given
      deploy(first, first.createHttpClient());
      String instance = start(node);

      // when
      first.close().await();

      // then
      calls.awaitRunning(0);
      deploy(second, second.createHttpClient());
      calls.awaitRunning(1);
      calls.answer();
      HeldCalls.await(() -> node.count("completed") == 1);
      assertEquals(
          "{\"result\":{\"a\":{\"b\":[1,{}]}}}",
          node.instance(instance).getJsonObject("output").encode());
    }
  }

  @Test
  void shouldNotRepeatATaskWithAtMostOnce() throws Exception {
    try (LocalNode node = node("at_most_once: true")) {
      // given
      deploy(first, first.createHttpClient());
      String instance = start(node);

      // when
      first.close().await();

      // then
      assertEquals("worker_lost", error(node, instance));
    }
  }

  @Test
  void shouldReportFailuresWhileVertxRuns() throws Exception {
    try (LocalNode node = node("retry: {attempts: 1}")) {
      // given
      HttpClient client = first.createHttpClient();
      deploy(first, client);
      String instance = start(node);

      // when
      client.close().await();

      // then
      assertEquals("plugin_error", error(node, instance));
    }
  }

  @Test
  void shouldLetCallsFinishIfAParentVerticleOwnsTheClient() throws Exception {
    try (LocalNode node = node("retry: {attempts: 1}")) {
      // given
      DeploymentOptions options = options();
      first
          .deployVerticle(_ -> first.deployVerticle(worker(first.createHttpClient()), options))
          .await();
      start(node);

      // when
      Future<Void> closed = first.close();
      HeldCalls.await(() -> !node.json("/api/v1/workers").encode().contains("\"slots\":4096"));
      calls.answer();
      closed.await();

      // then
      HeldCalls.await(() -> node.count("completed") == 1);
      assertEquals(0, calls.broken());
    }
  }

  @Test
  void shouldReportARejectionWhileVertxCloses() throws Exception {
    try (LocalNode node = node("at_most_once: true")) {
      // given
      Call bank = new Call("shop.call", second.createHttpClient(), calls.url());
      first
          .deployVerticle(new WorkerVerticle(List.of(new Decline(bank.name(), bank))), options())
          .await();
      String instance = start(node);

      // when
      Future<Void> closed = first.close();
      calls.answer();
      closed.await();

      // then
      assertEquals("card_declined", error(node, instance));
    }
  }

  private LocalNode node(String option) throws Exception {
    return LocalNode.start(
        dir, CATALOG.replace("OPTION", option), "ports.grpc", "0", "execute.capacity", "0");
  }

  private String start(LocalNode node) throws Exception {
    JsonObject receipt = LocalNode.object(node.send("{}"));
    calls.awaitRunning(1);
    return receipt.getJsonArray("instances").getString(0);
  }

  private static String error(LocalNode node, String instance) {
    HeldCalls.await(() -> node.count("failed") == 1);
    return node.instance(instance).getJsonObject("error").getString("code");
  }

  private void deploy(Vertx vertx, HttpClient client) throws IOException {
    vertx.deployVerticle(worker(client), options()).await();
  }

  private WorkerVerticle worker(HttpClient client) {
    return new WorkerVerticle(List.of(new Call("shop.call", client, calls.url())));
  }

  private DeploymentOptions options() throws IOException {
    JsonObject node = new JsonObject(Files.readString(dir.resolve("data/node.json")));
    return new DeploymentOptions()
        .setConfig(
            new JsonObject()
                .put("cluster.coordinators", node.getJsonObject("listen").getString("grpc"))
                .put("http.insecure", true)
                .put("execute.grace", "60s"));
  }
}
