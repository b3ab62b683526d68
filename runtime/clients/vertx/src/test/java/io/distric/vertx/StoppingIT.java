package io.distric.vertx;

import static io.distric.vertx.SharedNode.PATIENCE;
import static io.distric.vertx.SharedNode.errorCode;
import static io.distric.vertx.SharedNode.until;
import static io.distric.vertx.SharedNode.with;
import static io.vertx.core.Future.succeededFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.client.InstanceHandle;
import io.distric.worker.TaskException;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoppingIT {

  @RegisterExtension static final SharedNode NODE = new SharedNode();

  private final Vertx vertx = Vertx.vertx();
  private final Vertx other = Vertx.vertx();
  private final Semaphore started = new Semaphore(0);
  private final Promise<Object> outcome = Promise.promise();

  @AfterEach
  void close() {
    outcome.tryComplete();
    Future.join(vertx.close(), other.close()).await();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLetTasksEndWithinTheGraceTime(boolean closes) throws InterruptedException {
    // given
    TaskHandler<JsonObject> slow =
        (input, _) ->
            pending()
                .compose(
                    _ ->
                        switch (input.getString("end")) {
                          case "code" ->
                              Future.failedFuture(new TaskException("sold_out", "none left"));
                          case "busy" ->
                              Future.failedFuture(new TaskException("busy", "later").retryable());
                          case "error" -> Future.failedFuture(new IOException("closed"));
                          default -> succeededFuture("first");
                        });
    String id =
        vertx
            .deployVerticle(
                NODE.verticle("app.slow", JsonObject.class, slow), patient("slow-" + closes))
            .await();
    InstanceHandle result = NODE.run("app.slow { end: \"result\" }");
    InstanceHandle code = NODE.run("app.slow { end: \"code\" }");
    InstanceHandle error = NODE.run("app.slow { end: \"error\" }");
    InstanceHandle busy = NODE.run("app.slow { end: \"busy\" }");
    started.acquire(4);

    // when
    Future<Void> undeployed = closes ? vertx.close() : vertx.undeploy(id);

    // then
    awaitDraining("slow-" + closes);
    assertFalse(undeployed.isComplete());
    outcome.complete();
    undeployed.await();
    assertEquals(Map.of("r", "first"), result.result(PATIENCE));
    assertEquals("sold_out", errorCode(code));
    assertHandedBack("app.slow", List.of(error, busy));
  }

  @Test
  void shouldHandBackTasksWhileASlowChildStops() throws InterruptedException {
    // given
    Promise<Void> childEnd = Promise.promise();
    Deployable child =
        new VerticleBase() {
          @Override
          public Future<?> stop() {
            return childEnd.future();
          }
        };
    TaskVerticle parent =
        new TaskVerticle() {
          @Override
          public Future<?> start() {
            task(
                "app.parent",
                JsonObject.class,
                (_, _) -> pending().compose(_ -> vertx.eventBus().request("gone", "")));
            return vertx.deployVerticle(child);
          }
        };
    vertx.deployVerticle(parent.connectTo(NODE.get().worker()), patient("parent")).await();
    InstanceHandle instance = NODE.run("app.parent {}");
    started.acquire();

    // when
    Future<Void> undeployed = vertx.undeploy(parent.deploymentID());

    // then
    try {
      awaitDraining("parent");
      outcome.complete();
      assertHandedBack("app.parent", List.of(instance));
    } finally {
      childEnd.complete();
    }
    undeployed.await();
  }

  @Test
  void shouldCancelAndHandBackATaskAfterTheGraceTime() throws InterruptedException {
    // given
    List<String> events = new CopyOnWriteArrayList<>();
    TaskVerticle verticle =
        new TaskVerticle() {
          @Override
          public Future<?> start() {
            task(
                "app.endless",
                JsonObject.class,
                (_, task) -> {
                  task.onCancel(() -> events.add("cancel"));
                  return pending();
                });
            return succeededFuture();
          }

          @Override
          public Future<?> stop() {
            return succeededFuture(events.add("stop"));
          }
        };
    vertx.deployVerticle(verticle.connectTo(NODE.get().worker()), with("graceSeconds", 1)).await();
    InstanceHandle instance = NODE.run("app.endless {}");
    started.acquire();

    // when
    vertx.undeploy(verticle.deploymentID()).await();

    // then
    assertEquals(List.of("cancel", "stop"), events);
    assertHandedBack("app.endless", List.of(instance));
  }

  @Test
  void shouldHandBackTasksWhoseClientVertxCloses() throws InterruptedException {
    // given
    int port =
        other
            .createHttpServer()
            .requestHandler(_ -> started.release())
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    WebClient outside = WebClient.create(vertx);
    TaskHandler<JsonObject> call =
        (input, _) ->
            outside
                .get(port, "127.0.0.1", "/")
                .send()
                .recover(
                    error ->
                        Future.failedFuture(
                            input.isEmpty()
                                ? error
                                : new TaskException("down", "no answer").initCause(error)));
    vertx
        .deployVerticle(NODE.verticle("app.call", JsonObject.class, call), patient("call"))
        .await();
    List<InstanceHandle> instances =
        List.of(NODE.run("app.call {}"), NODE.run("app.call { coded: true }"));
    InstanceHandle once = NODE.run("app.call {} with { at_most_once: true }");
    started.acquire(3);

    // when
    vertx.close().await();

    // then
    assertEquals("worker_lost", errorCode(once));
    assertHandedBack("app.call", instances);
  }

  @Test
  void shouldKeepOtherVerticlesUntilTheTasksHaveEnded() throws InterruptedException {
    // given
    Deployable stock =
        _ -> vertx.eventBus().consumer("stock", message -> message.reply("seven")).completion();
    vertx.deployVerticle(stock).await();
    TaskHandler<JsonObject> ask =
        (_, _) ->
            pending()
                .compose(_ -> vertx.eventBus().request("stock", ""))
                .map(reply -> reply.body());
    vertx.deployVerticle(NODE.verticle("app.ask", JsonObject.class, ask), patient("ask")).await();
    InstanceHandle instance = NODE.run("app.ask {}");
    started.acquire();

    // when
    Future<Void> closed = vertx.close();

    // then
    awaitDraining("ask");
    outcome.complete();
    closed.await();
    assertEquals(Map.of("r", "seven"), instance.result(PATIENCE));
  }

  @Test
  void shouldCloseWhileNoCoordinatorAnswers() throws InterruptedException {
    // given
    int port =
        other
            .createNetServer()
            .connectHandler(_ -> started.release())
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    Future<String> deployment =
        vertx.deployVerticle(new ConformanceVerticle(), with("coordinators", "127.0.0.1:" + port));
    started.acquire();

    // when
    vertx.close().await();

    // then
    until(deployment::failed);
  }

  private Future<Object> pending() {
    started.release();
    return outcome.future();
  }

  private static DeploymentOptions patient(String name) {
    return new DeploymentOptions()
        .setConfig(JsonObject.of("distric", JsonObject.of("name", name, "graceSeconds", 600)));
  }

  private static void awaitDraining(String name) {
    until(
        () ->
            NODE.get().client().workers().list().stream()
                .anyMatch(worker -> worker.name().equals(name) && worker.slots() == 0));
  }

  private void assertHandedBack(String type, List<InstanceHandle> instances) {
    other
        .deployVerticle(NODE.verticle(type, JsonObject.class, (_, _) -> succeededFuture("second")))
        .await();
    instances.forEach(instance -> assertEquals(Map.of("r", "second"), instance.result(PATIENCE)));
  }
}
