package io.distric.vertx;

import static io.distric.vertx.SharedNode.PATIENCE;
import static io.distric.vertx.SharedNode.errorCode;
import static io.distric.vertx.SharedNode.until;
import static io.distric.vertx.SharedNode.with;
import static io.vertx.core.Future.succeededFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Definition;
import io.distric.client.InstanceHandle;
import io.distric.client.json.Json;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class TaskVerticleIT {

  record Cart(JsonObject customer, JsonArray items) {}

  record Blobs(List<byte[]> all) {}

  @RegisterExtension static final SharedNode NODE = new SharedNode();

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  void shouldRunOnTheContextOfTheVerticle(ThreadingModel model) {
    // given
    TaskHandler<JsonObject> where =
        (_, _) ->
            succeededFuture(
                List.of(
                    Vertx.currentContext().deploymentID(),
                    Vertx.currentContext().threadingModel()));
    String id =
        vertx
            .deployVerticle(
                NODE.verticle("app.where", JsonObject.class, where),
                new DeploymentOptions().setThreadingModel(model))
            .await();

    // when
    Object result = NODE.run("app.where {}").result(PATIENCE);

    // then
    assertEquals(Map.of("r", List.of(id, model.name())), result);
  }

  @Test
  void shouldReadBothAlphabetsAndWriteTheStandardOne() {
    // given
    TaskHandler<Blobs> swap =
        (blobs, _) ->
            succeededFuture(
                List.of(JsonObject.of("a", blobs.all().getFirst()), blobs.all().getLast()));
    vertx.deployVerticle(NODE.verticle("app.swap", Blobs.class, swap)).await();

    // when
    Object result = NODE.run("app.swap { all: [\"+/8=\", \"-_8\"] }").result(PATIENCE);

    // then
    assertEquals(Map.of("r", List.of(Map.of("a", "+/8="), "+/8=")), result);
  }

  @Test
  void shouldGiveEachVerticleTheLowestFreeName() {
    // given
    TaskVerticle broken =
        new TaskVerticle() {
          @Override
          public Future<?> start() {
            return Future.failedFuture("no database");
          }
        };
    assertThrows(
        Exception.class,
        vertx.deployVerticle(broken.connectTo(NODE.get().worker()), with("name", "same"))::await);
    String first = deployAsSame("app.first");
    deployAsSame("app.second");

    // when
    vertx.undeploy(first).await();
    deployAsSame("app.third");

    // then
    until(
        () ->
            NODE.get().client().workers().list().stream()
                .filter(worker -> worker.name().startsWith("same") && worker.slots() > 0)
                .map(worker -> worker.name())
                .sorted()
                .toList()
                .equals(List.of("same", "same-2")));
  }

  @Test
  void shouldTakeAndGiveTheJsonOfVertxInRecords() {
    // given
    TaskHandler<Cart> fill =
        (cart, _) -> {
          cart.customer().getJsonObject("a").put("bytes", Buffer.buffer("hi"));
          cart.items().add(new JsonObject()).add(new JsonArray());
          return succeededFuture(cart);
        };
    vertx.deployVerticle(NODE.verticle("app.cart", Cart.class, fill)).await();

    // when
    Object result =
        NODE.run("app.cart { customer: { a: {} }, items: [12345678901234567.89] }")
            .result(PATIENCE);

    // then
    assertEquals(
        Json.parse(
            """
            {"r": {"customer": {"a": {"bytes": "aGk="}}, "items": [12345678901234567.89, {}, []]}}
            """),
        result);
  }

  @Test
  void shouldGiveSecretsToTheEventLoopAndHideThem(@TempDir Path secrets) throws IOException {
    // given
    Files.writeString(secrets.resolve("token"), "s3cr3t-v4lue");
    TaskHandler<JsonObject> leak =
        (input, _) ->
            succeededFuture(
                input
                    .put("length", input.getString("a").length())
                    .put("loop", Vertx.currentContext().isEventLoopContext()));
    vertx
        .deployVerticle(
            NODE.verticle("app.leak", JsonObject.class, leak), with("secrets", secrets.toString()))
        .await();

    // when
    Object result = NODE.run("app.leak { a: secret(\"token\") }").result(PATIENCE);

    // then
    assertEquals(Map.of("r", Map.of("a", "***", "length", 12L, "loop", true)), result);
  }

  @Test
  void shouldTellATaskOfItsCancellationOnItsContext() {
    // given
    Promise<Object> started = Promise.promise();
    Promise<Object> cancelled = Promise.promise();
    TaskHandler<JsonObject> waits =
        (_, task) -> {
          task.onCancel(
              () ->
                  cancelled.complete(
                      List.of(Vertx.currentContext(), task.isCancelled(), Thread.interrupted())));
          started.complete(Vertx.currentContext());
          return cancelled.future();
        };
    vertx.deployVerticle(NODE.verticle("app.waits", JsonObject.class, waits)).await();
    InstanceHandle instance = NODE.run("app.waits {}");
    Object context = started.future().await();

    // when
    instance.acceptEffects().cancelNow("test");

    // then
    assertEquals(List.of(context, true, false), cancelled.future().await());
  }

  @Test
  void shouldFailATaskWithoutAFuture() {
    // given
    vertx.deployVerticle(NODE.verticle("app.nothing", JsonObject.class, (_, _) -> null)).await();

    // when
    InstanceHandle instance = NODE.run("app.nothing {}");

    // then
    assertEquals("plugin_error", errorCode(instance));
  }

  @Test
  void shouldConnectEachInstanceWithTheSettingsOfTheConfiguration(@TempDir Path dir)
      throws IOException {
    // given
    Map<String, String> node = NODE.get().environment();
    Path key = Files.writeString(dir.resolve("key"), "\uFEFF" + node.get("DISTRIC_KEY") + "\r\n");
    JsonObject section =
        JsonObject.of(
            "coordinators",
            JsonArray.of(node.get("DISTRIC_COORDINATORS")),
            "keyFile",
            key.toString(),
            "labels",
            JsonObject.of("gpu", true));
    JsonObject config = JsonObject.of("distric", section, "distric.name", "twin");

    // when
    vertx
        .deployVerticle(
            ConformanceVerticle::new, new DeploymentOptions().setConfig(config).setInstances(2))
        .await();

    // then
    until(
        () ->
            NODE.get().client().workers().list().stream()
                .filter(worker -> worker.labels().equals(Map.of("gpu", "true")))
                .map(worker -> worker.name())
                .sorted()
                .toList()
                .equals(List.of("twin", "twin-2")));
  }

  @ParameterizedTest
  @CsvSource({
    "coordinator, a:1, distric.coordinator of the verticle is unknown",
    "slots, 0, give a whole number from 1",
    "graceSeconds, 20s, give a whole number from 0",
    "isolationRequired, yes, give true or false",
    "labels, a=b, must be an object",
    "certificate, a.pem, set both",
    "authorities, missing.pem, missing.pem",
    "keyFile, missing.key, missing.key",
    "key, wrong, refuses the key"
  })
  void shouldFailTheDeploymentWithAnUnusableSetting(String name, String value, String message) {
    // given
    TaskVerticle verticle = new ConformanceVerticle().connectTo(NODE.get().worker());

    // when
    Exception failure =
        assertThrows(Exception.class, vertx.deployVerticle(verticle, with(name, value))::await);

    // then
    assertTrue(failure.getMessage().contains(message), failure.getMessage());
  }

  @Test
  void shouldRunTheVerticleOfTheGuide(@TempDir Path dir) throws Exception {
    // given
    Path source = Files.writeString(dir.resolve("Shop.java"), block("java Shop.java"));
    String[] arguments = {
      "--release",
      "17",
      "-proc:none",
      "-cp",
      System.getProperty("java.class.path"),
      source.toString()
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    int port =
        vertx
            .createHttpServer()
            .requestHandler(
                request ->
                    request
                        .response()
                        .end("{\"count\": %d}".formatted(request.getParam("sku").length())))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    JsonObject config = new JsonObject(block("json")).put("warehouse", "http://127.0.0.1:" + port);
    Map<String, String> node = NODE.get().environment();
    config
        .getJsonObject("distric")
        .put("coordinators", node.get("DISTRIC_COORDINATORS"))
        .put("key", node.get("DISTRIC_KEY"));
    NODE.get().client().catalog().apply(Definition.language(block("distric")));

    // when
    try (URLClassLoader loader = new URLClassLoader(new URL[] {dir.toUri().toURL()})) {
      vertx
          .deployVerticle("Shop", new DeploymentOptions().setClassLoader(loader).setConfig(config))
          .await();

      // then
      assertEquals(
          Map.of("count", 3L),
          NODE.get().client().run("availability", JsonObject.of("sku", "tea")).result(PATIENCE));
    }
  }

  private String deployAsSame(String type) {
    TaskVerticle verticle = NODE.verticle(type, JsonObject.class, (_, _) -> succeededFuture());
    return vertx.deployVerticle(verticle, with("name", "same")).await();
  }

  private static String block(String label) throws IOException {
    String page = Files.readString(Path.of("../../../docs/connect/vertx.md"));
    return page.split("```" + label + "\n", 2)[1].split("```", 2)[0];
  }
}
