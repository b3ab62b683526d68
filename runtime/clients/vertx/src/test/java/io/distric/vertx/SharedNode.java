package io.distric.vertx;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Definition;
import io.distric.client.InstanceHandle;
import io.distric.worker.testing.TestNode;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One node for all test classes. */
final class SharedNode implements BeforeAllCallback {

  static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final AtomicInteger WORKFLOWS = new AtomicInteger();

  private TestNode node;

  @Override
  public void beforeAll(ExtensionContext context) {
    System.setProperty("distric.command", System.getProperty("distric.jar"));
    node =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(
                TestNode.class,
                _ -> TestNode.start(Definition.language("workflow first { task t: core.echo {} }")),
                TestNode.class);
  }

  TestNode get() {
    return node;
  }

  /** Returns the name of a new workflow, whose output {@code r} is the result of its only task. */
  String workflow(String task) {
    String name = "w" + WORKFLOWS.incrementAndGet();
    String text = "workflow %s {\n task t: %s\n output { r: t.result }\n}".formatted(name, task);
    node.client().catalog().apply(Definition.language(text));
    return name;
  }

  InstanceHandle run(String task) {
    return node.client().run(workflow(task), Map.of());
  }

  <I> TaskVerticle verticle(String type, Class<I> input, TaskHandler<I> handler) {
    return new TaskVerticle() {
      @Override
      public Future<?> start() {
        task(type, input, handler);
        return Future.succeededFuture();
      }
    }.connectTo(node.worker());
  }

  static DeploymentOptions with(String setting, Object value) {
    return new DeploymentOptions()
        .setConfig(JsonObject.of("distric", JsonObject.of(setting, value)));
  }

  static String errorCode(InstanceHandle instance) {
    return instance.await(PATIENCE).tasks().getFirst().error().orElseThrow().code();
  }

  static void until(BooleanSupplier condition) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - end < 0, "the condition is still false");
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }
}
