package io.distric.qa.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.TraceCollector;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds and runs applications that choose other versions of the libraries that DistriC uses. */
@Timeout(value = 15, unit = TimeUnit.MINUTES) // downloads libraries
@Tag("all")
final class ApplicationsIT {

  private static final String CATALOG =
      """
      rules: [{id: r, actions: [{workflow: w}]}]
      workflows:
        - id: w
          tasks: [{id: t, task: shop.greet, params: {name: Ada}}]
          output: {text: {ref: t.result.text}}
      """;
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String CLASS_PATH = "target/classes:target/dependency/*";

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({"-P-old, 4.31.1", "-Pold, 3.25.8"})
  void shouldRunTasksInSpringBootWithTheBomOfSpringGrpc(String profile, String protobuf)
      throws Exception {
    try (MavenApplication shop = new MavenApplication("spring", dir.resolve("shop"));
        LocalNode node = LocalNode.start(dir, CATALOG, "ports.grpc", "0")) {
      // given
      shop.build(profile, "package");
      try (JarFile jar = new JarFile(dir.resolve("shop/target/shop-1.jar").toFile())) {
        assertNotNull(jar.getEntry("BOOT-INF/lib/protobuf-java-" + protobuf + ".jar"));
      }

      // when
      shop.start(
          JavaCommand.forNode(),
          Map.of("DISTRIC_COORDINATORS", coordinator()),
          "-jar",
          "target/shop-1.jar");

      // then
      assertGreets(node, shop);
      assertStopsQuietly(shop);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Ptracing-first", "-Pdistric-first-without-logback"})
  void shouldSendTracesWithTheOpenTelemetryOfVertx(String profile) throws Exception {
    try (MavenApplication shop = new MavenApplication("traced", dir.resolve("shop"));
        TraceCollector collector = TraceCollector.start();
        LocalNode node =
            LocalNode.start(dir, CATALOG, "ports.grpc", "0", "tracing.endpoint", collector.url())) {
      // given
      shop.build(profile, "compile", "dependency:copy-dependencies");

      // when
      shop.start(
          JavaCommand.forNode(),
          tracedWorker(collector),
          "-cp",
          CLASS_PATH,
          "io.vertx.launcher.application.VertxApplication",
          "shop.TracedShop");

      // then
      assertGreets(node, shop);
      assertTraced(collector);
      assertStopsQuietly(shop);
      assertTrue(shop.output().contains("The shop is open"), shop.output());
    }
  }

  @Test
  void shouldRunAnApplicationWithItsOwnLogAndOpenTelemetry() throws Exception {
    try (MavenApplication shop = new MavenApplication("traced", dir.resolve("shop"));
        TraceCollector collector = TraceCollector.start();
        LocalNode node =
            LocalNode.start(dir, CATALOG, "ports.grpc", "0", "tracing.endpoint", collector.url())) {
      // given
      shop.build("-Ptracing-first", "compile", "dependency:copy-dependencies");

      // when
      shop.start(
          JavaCommand.forJar(),
          tracedWorker(collector),
          "run",
          "-cp",
          "log",
          "shop.TracedShop",
          "-cp",
          CLASS_PATH);

      // then
      assertGreets(node, shop);
      assertTraced(collector);
      assertStopsQuietly(shop);
      assertTrue(shop.output().contains("own log: INFO The shop is open"), shop.output());
    }
  }

  @Test
  void shouldRunVerticlesOfAClassPathOnOneEventBus() throws Exception {
    try (MavenApplication shop = new MavenApplication("clustered", dir.resolve("shop"));
        LocalNode node = LocalNode.start(dir, CATALOG, "ports.grpc", "0")) {
      // given
      shop.build("compile", "dependency:copy-dependencies");
      int port = FreePorts.find(1).getFirst();
      Files.writeString(
          dir.resolve("shop/bus.yaml"),
          "bus: {port: %d, members: '127.0.0.1:%d'}".formatted(port, port));
      List<String> run = JavaCommand.forJar();
      run.addAll(List.of("run", "--config", "bus.yaml", "--class-path", CLASS_PATH));
      shop.start(run, Map.of(), "shop.Greeter", "-cluster");
      shop.await(() -> shop.output().contains("The greeter is ready"));

      // when
      shop.start(
          run, Map.of("DISTRIC_COORDINATORS", coordinator()), "shop.ClusteredShop", "-cluster");

      // then
      assertGreets(node, shop);
      assertStopsQuietly(shop);
    }
  }

  private static void assertGreets(LocalNode node, MavenApplication shop) throws Exception {
    JsonObject receipt =
        LocalNode.object(node.send("{}", "traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01"));
    shop.await(() -> node.count("completed") + node.count("failed") == 1);
    JsonObject instance = node.instance(receipt.getJsonArray("instances").getString(0));
    assertEquals(
        JsonObject.of("text", "Hello Ada"), instance.getJsonObject("output"), shop::output);
    String version =
        node.json("/api/v1/workers").getJsonArray("workers").stream()
            .map(JsonObject.class::cast)
            .filter(worker -> worker.getJsonArray("task_types").contains("shop.greet"))
            .findFirst()
            .orElseThrow()
            .getString("version");
    // The verticle of a worker adds the commit, and the libraries do not.
    assertTrue(version.split("\\+", 2)[0].endsWith(MavenApplication.version()), version);
  }

  private static void assertStopsQuietly(MavenApplication shop) throws InterruptedException {
    shop.stop();
    // A busy machine causes warnings of blocked threads and of lost connections.
    List<String> noise =
        shop.output()
            .lines()
            .filter(line -> line.matches(".*(DEBUG|WARN|ERROR|SLF4J).*"))
            .filter(
                line ->
                    !line.matches(".*(has been blocked|[Nn]o connection|distric.verticle.link).*"))
            .toList();
    assertEquals(List.of(), noise, shop::output);
  }

  private static void assertTraced(TraceCollector collector) {
    HeldCalls.await(
        () ->
            collector.trace(TRACE).stream()
                .anyMatch(span -> span.getName().equals("run shop.greet")));
  }

  private Map<String, String> tracedWorker(TraceCollector collector) throws IOException {
    return Map.ofEntries(
        Map.entry("DISTRIC_CLUSTER_COORDINATORS", coordinator()),
        Map.entry("DISTRIC_HTTP_INSECURE", "true"),
        Map.entry("DISTRIC_TRACING_ENDPOINT", collector.url()),
        Map.entry("DISTRIC_TRACING_INTERVAL", "50ms"));
  }

  private String coordinator() throws IOException {
    return new JsonObject(Files.readString(dir.resolve("data/node.json")))
        .getJsonObject("listen")
        .getString("grpc");
  }
}
