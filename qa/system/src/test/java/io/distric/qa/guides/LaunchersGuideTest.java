package io.distric.qa.guides;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.session.JavaCommand;
import io.distric.verticle.node.ProductVersion;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the application and the commands in {@code docs/connect/launchers.md}, in processes of their
 * own.
 */
final class LaunchersGuideTest {

  private static final String CATALOG =
      """
      rules: [{id: r, actions: [{workflow: greet}]}]
      workflows:
        - id: greet
          tasks: [{id: hello, task: shop.greet, params: {name: Ada}}]
          output: {text: {ref: hello.result.text}}
      """;
  private static final long START_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final String guide = read(Path.of("../../docs/connect/launchers.md"));

  @TempDir private Path dir;

  @Test
  void shouldRunTasksInTheApplicationAndControlItsWorker() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG, "execute.capacity", "0")) {
      // given
      JsonObject announced = new JsonObject(read(dir.resolve("data/node.json")));
      Process application = startApplication(announced.getJsonObject("listen").getString("grpc"));
      try {
        awaitWorker(node, application);

        // when
        JsonObject result = node.result("{}");

        // then
        assertEquals("Hello Ada", result.getJsonObject("output").getString("text"));
        List<String> commands = commands("worker ");
        assertEquals(4, commands.size());
        for (String command : commands) {
          String output = distric(command);
          int instances = command.contains("scale") ? 3 : command.contains("remove") ? 0 : 1;
          String row =
              "shop-1 +%d +%d .* %s".formatted(instances, 4096 * instances, ProductVersion.text());
          assertTrue(Pattern.compile(row).matcher(output).find(), command + "\n" + output);
        }
        assertEquals("completed", node.result("{}").getString("status"));
      } finally {
        application.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  @Tag("all")
  void shouldRunANodeWithBothLaunchers() throws Exception {
    // given
    String yaml = block("yaml").replace("8081", "0");
    Files.writeString(dir.resolve("node.yaml"), yaml);
    List<String> first = JavaCommand.distric(List.of(), words(commands("run ").getFirst()));
    String json = guide.substring(guide.indexOf("-conf '") + 7, guide.indexOf("}}'") + 2);
    List<String> second = new ArrayList<>(java());
    second.add("io.vertx.launcher.application.VertxApplication");
    second.addAll(List.of("io.distric.NodeVerticle", "-conf", json.replace("8081", "0")));

    for (List<String> command : List.of(first, second)) {
      // when
      Process node = start(command, "node.log");
      try {
        awaitFile(dir.resolve("data/vertx/node.json"), node);
        node.destroy();

        // then
        assertTrue(node.waitFor(60, TimeUnit.SECONDS), read(dir.resolve("node.log")));
        assertTrue(Files.notExists(dir.resolve("data/vertx/node.json")));
      } finally {
        node.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void shouldReadTheConfigurationForSeveralMachines() throws Exception {
    // given
    String page = read(Path.of("../../docs/reference/event-bus.md"));
    String yaml = page.substring(page.indexOf("bus:\n"));
    Path file = Files.writeString(dir.resolve("bus.yaml"), yaml.substring(0, yaml.indexOf("```")));

    // when
    NodeConfig config = ConfigLoader.load(file, Map.of(), Map.of()).config();

    // then
    assertEquals(List.of("10.0.0.5", "10.0.0.6"), config.bus().addresses());
    assertTrue(config.tls().enabled());
  }

  private void awaitWorker(LocalNode node, Process application) throws Exception {
    long deadline = System.nanoTime() + START_NANOS;
    while (!node.get("/api/v1/workers").body().contains("shop-1")) {
      assertTrue(
          application.isAlive() && System.nanoTime() - deadline < 0,
          () -> read(dir.resolve("shop.log")));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  private Process startApplication(String coordinator) throws Exception {
    String source = block("java Shop.java").replace("127.0.0.1:9090", coordinator);
    Files.writeString(dir.resolve("Shop.java"), source);
    List<String> command = new ArrayList<>(java());
    command.add("Shop.java");
    return start(command, "shop.log");
  }

  private static List<String> java() {
    List<String> command = JavaCommand.distric(List.of());
    return command.subList(0, command.size() - 1);
  }

  private Process start(List<String> command, String log) throws IOException {
    File output = dir.resolve(log).toFile();
    return new ProcessBuilder(command)
        .directory(dir.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output)
        .start();
  }

  private String distric(String arguments) throws Exception {
    Process process =
        new ProcessBuilder(JavaCommand.distric(List.of(), words(arguments)))
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  private void awaitFile(Path file, Process process) {
    long deadline = System.nanoTime() + START_NANOS;
    while (Files.notExists(file)) {
      assertTrue(
          process.isAlive() && System.nanoTime() - deadline < 0,
          () -> read(dir.resolve("node.log")));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  /** The arguments of the commands {@code ./distric PREFIX…} in the guide. */
  private List<String> commands(String prefix) {
    Matcher command = Pattern.compile("(?m)^\\./distric (" + prefix + ".*)$").matcher(guide);
    return command.results().map(found -> found.group(1)).toList();
  }

  private String block(String type) {
    int start = guide.indexOf("```" + type + "\n") + type.length() + 4;
    return guide.substring(start, guide.indexOf("```", start));
  }

  private static String[] words(String arguments) {
    return arguments.split(" ");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
