package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.InstanceHandle;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Failure;
import io.distric.client.model.Instance;
import io.distric.worker.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the library as an application does. The conformance suite has the cases with faults. */
final class WorkerIT {

  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final AtomicInteger WORKFLOWS = new AtomicInteger();
  private static final Semaphore STARTED = new Semaphore(0);
  private static final Semaphore INTERRUPTED = new Semaphore(0);

  @TempDir static Path secrets;
  private static TestNode node;
  private static Client client;
  private static Worker worker;

  @BeforeAll
  static void start() throws IOException {
    System.setProperty("distric.command", System.getProperty("distric.jar"));
    Files.writeString(secrets.resolve("token"), "s3cr3t/v4lue+x\n");
    node =
        TestNode.start(
            Definition.language("workflow first { task t: core.echo {} }"),
            "coordinate.partitions=2");
    client = node.client();
    worker =
        ConformanceWorker.offer(node.worker().name("java").secrets(secrets).slots(8).build())
            .task("app.blocks", JsonMap.class, (input, context) -> block(context))
            .task(
                "app.leaks",
                JsonMap.class,
                (input, context) -> List.of(input, input.toString().contains("s3cr3t/v4lue+x")))
            .task("app.refuses", JsonMap.class, (input, context) -> refuse(input, context))
            .start();
  }

  @AfterAll
  static void stop() {
    try {
      worker.close();
    } finally {
      node.close();
    }
  }

  private static Object block(Context context) throws InterruptedException {
    context.log().info("blocking");
    STARTED.release();
    try {
      new CountDownLatch(1).await();
      return null;
    } finally {
      INTERRUPTED.release(context.isCancelled() ? 1 : 0);
    }
  }

  private static Object refuse(JsonMap input, Context context) {
    TaskException failure =
        new TaskException("busy", "attempt " + context.attempt()).details(input);
    throw context.attempt() == 1 ? failure.retryAfter(Duration.ofMillis(10)) : failure;
  }

  @Test
  void shouldKeepNumbersExact() {
    // given
    String numbers = "[9007199254740993,12345678901234567.89]";

    // when
    Object result = run("conformance.echo { value: " + numbers + " }").result(PATIENCE);

    // then
    assertEquals("{\"r\":{\"value\":" + numbers + "}}", Json.write(result));
  }

  @Test
  void shouldDescribeTheAttempt() {
    // when
    Instance instance = run("conformance.context {}").await(PATIENCE);

    // then
    JsonMap context = Json.convert(instance.tasks().get(0).result(), JsonMap.class);
    assertEquals(instance.id(), context.text("instance_id"));
    assertEquals(instance.tasks().get(0).id(), context.text("task_id"));
    assertEquals("t", context.text("step"));
    assertTrue(context.number("millis_left") > 0);
  }

  @Test
  void shouldFailOnlyTheTaskWithAnUnusableOutcome() {
    assertFails("conformance.large { length: 100000000 }", "result_too_large", "100000012 bytes");
    assertFails("conformance.unusual { kind: \"nan\" }", "effect_unknown", "'/odd' is NaN");
    assertFails("conformance.throw { message: \"broken\" }", "plugin_error", "IOException: broken");
    assertFails("conformance.large { length: 1.5 }", "bad_input", "length");
    assertFails("app.leaks { a: secret(\"other\") }", "secret_missing", "DISTRIC_SECRET_OTHER");
    assertTrue(client.workers().secrets().json().toString().contains("DISTRIC_SECRET_OTHER"));
  }

  @Test
  void shouldRetryOnlyARetryableFailure() {
    assertFails(
        "app.refuses { queue: 7 } with { retry: { attempts: 5, backoff: fixed(10ms) } }",
        "busy",
        "attempt 2");
  }

  @Test
  void shouldFillInSecretsAndHideThem() {
    // when
    Object result = run("app.leaks { \"a/b\": [secret(\"token\")] }").result(PATIENCE);

    // then
    assertEquals("{\"r\":[{\"a/b\":[\"***\"]},true]}", Json.write(result));
    assertFails(
        "app.leaks { a: \"Token ${secret(\"token\")}\" }",
        "effect_unknown",
        "result contains one of its secrets");
  }

  @Test
  void shouldInterruptACancelledTask() throws InterruptedException {
    // given
    InstanceHandle instance = run("app.blocks {}");
    take(STARTED);

    // when
    instance.acceptEffects().cancelNow("test");

    // then
    take(INTERRUPTED);
  }

  @Test
  void shouldHandBackATaskAfterTheGraceTime() throws Exception {
    // given
    Worker first = node.worker().grace(Duration.ofMillis(200)).build();
    first.task("app.moves", JsonMap.class, (input, context) -> block(context));
    CompletableFuture<Void> running = CompletableFuture.runAsync(first::run);
    InstanceHandle instance = run("app.moves {}");
    take(STARTED);

    // when
    first.stop();

    // then
    running.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    take(INTERRUPTED);
    try (Worker second = node.worker().build()) {
      second.task("app.moves", JsonMap.class, (input, context) -> "second").start();
      assertEquals(Map.of("r", "second"), instance.result(PATIENCE));
    }
  }

  @Test
  void shouldEndWithAWrongKey() {
    // given
    Worker stranger = ConformanceWorker.offer(node.worker().key("wrong").build());

    // when
    WorkerException refused = assertThrows(WorkerException.class, stranger::run);

    // then
    assertTrue(refused.getMessage().contains("no valid key"), refused.getMessage());
    assertFalse(refused.getMessage().contains("wrong"), refused.getMessage());
  }

  @Test
  @Tag("all")
  void shouldExplainWhyATestNodeDoesNotStart(@TempDir Path catalog) throws IOException {
    // given
    Files.writeString(catalog.resolve("a.distric"), "workflow x {");

    // when
    Exception failure = assertThrows(IllegalStateException.class, () -> TestNode.start(catalog));

    // then
    assertTrue(failure.getMessage().contains("a.distric:1:12"), failure.getMessage());
  }

  @Test
  @Tag("all")
  void shouldRunTheProgramsOfTheManual(@TempDir Path folder) throws Exception {
    // given
    GuidePrograms guide = new GuidePrograms(folder);
    client.catalog().apply(Definition.language(guide.block("distric")));

    // when
    Process check =
        guide.start("TaxesCheck", Map.of("DISTRIC_COMMAND", System.getProperty("distric.jar")));
    Process taxes = guide.start("Taxes", node.environment());

    // then
    try {
      Object result =
          client.run("invoice", Map.of("amount", 100, "country", "DE")).result(PATIENCE);
      assertEquals(Map.of("tax", 19L), result);
      taxes.destroy();
      assertEquals(0, taxes.waitFor(), guide.errors("Taxes"));
      assertEquals(0, check.waitFor(), guide.errors("TaxesCheck"));
      assertEquals(guide.block("text"), guide.output("TaxesCheck"));
    } finally {
      taxes.destroyForcibly();
      check.destroy();
    }
  }

  private static InstanceHandle run(String task) {
    String name = "w" + WORKFLOWS.incrementAndGet();
    client
        .catalog()
        .apply(
            Definition.language(
                "workflow %s {\n task t: %s\n output { r: t.result }\n}".formatted(name, task)));
    return client.run(name, Map.of());
  }

  private static void assertFails(String task, String code, String message) {
    Failure failure = run(task).await(PATIENCE).tasks().get(0).error().orElseThrow();
    assertEquals(code, failure.code(), failure.message());
    assertTrue(failure.message().contains(message), failure.message());
  }

  private static void take(Semaphore event) throws InterruptedException {
    assertTrue(event.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }
}
