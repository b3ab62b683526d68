package io.distric.task.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.command.LogLines;
import io.distric.config.ConfigLoader;
import io.distric.task.PlacementPlugins;
import io.distric.task.TestAssignments;
import io.distric.task.api.PlacementStrategy;
import io.distric.task.api.PlacementStrategy.Worker;
import io.distric.task.api.TaskLog;
import io.distric.task.api.TaskSignature;
import io.distric.tracing.Tracing;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class PluginFolderTest {

  private static final String SERVICE = "META-INF/services/io.distric.task.api.TaskPlugin";
  private static final String STRATEGY = "META-INF/services/io.distric.task.api.PlacementStrategy";

  @TempDir private Path folder;

  @Test
  void shouldLoadThePluginsOfAJar() throws IOException {
    // given
    pluginJar("good.jar", "Greet", plugin("acme.greet", "Greet"));

    // when
    TaskRegistry registry = load();

    // then
    assertNotNull(registry.find("acme.greet"));
    assertEquals(List.of(), registry.problems());
  }

  @Test
  void shouldLoadThePluginOfTheGuide() throws IOException {
    // given
    pluginJar("acme.jar", "com.acme.Discount", guide("Discount.java"));

    // when
    TaskRegistry registry = load();

    // then
    assertNotNull(registry.find("acme.discount"), registry.problems()::toString);
  }

  @Test
  void shouldRunThePluginsOfAJarInAnotherProcess() throws IOException {
    // given
    pluginJar("acme.jar", "com.acme.Discount", guide("Discount.java"));
    pluginJar("fill.jar", "com.acme.FillUp", guide("FillUp.java"), STRATEGY);
    String check =
        "{ @Override public java.util.List<String> validate(java.util.Map<String, Object>"
            + " constants) { throw new IllegalStateException(\"no settings\"); }";
    pluginJar(
        "exit.jar",
        "Exit",
        plugin("acme.exit", "Exit", "System.exit(7);")
            .replaceFirst("\\{", Matcher.quoteReplacement(check)));
    Map<String, String> settings =
        Map.of("execute.pluginsDir", folder.toString(), "execute.isolatedJars", "true");
    TaskRegistry registry = TaskRegistry.load(ConfigLoader.with(settings).execute());
    TaskRunner runner = new TaskRunner(registry, 1000, Tracing.OFF);
    Duration timeout = Duration.ofSeconds(60);

    // when
    Command price =
        runner.run(
            TestAssignments.of("acme.discount", "{\"amount\":50,\"percent\":20}", 1, timeout));
    Command wrong = runner.run(TestAssignments.of("acme.discount", "{}", 1, timeout));
    List<String> faults = registry.find("acme.exit").validate(Map.of());
    Command exit = runner.run(TestAssignments.of("acme.exit", "{}", 1, timeout));
    Command late = runner.run(TestAssignments.of("acme.exit", "{}", 2, Duration.ofMillis(1)));
    Command next = runner.run(TestAssignments.of("acme.exit", "{}", 3, timeout));

    // then
    assertEquals(List.of(), registry.problems());
    assertEquals(
        "{\"price\":40.00}", new String(((CompleteTask) price).result(), StandardCharsets.UTF_8));
    assertEquals("bad_input", ((FailTask) wrong).code());
    assertTrue(
        ((FailTask) exit).message().startsWith("acme.exit ended with exit code 7"), exit::toString);
    assertEquals(
        List.of("its method validate threw java.lang.IllegalStateException: no settings"), faults);
    assertEquals("timeout", ((FailTask) late).code(), "needs another process, which starts slowly");
    assertTrue(
        ((FailTask) next).message().startsWith("acme.exit ended with exit code 7"), next::toString);
  }

  @Test
  void shouldHideThePasswordsOfDatabasesFromOtherIsolatedPlugins() throws IOException {
    // given
    Files.createDirectory(folder.resolve("keys"));
    for (String name : List.of("keys/password", "keys/shop.pk8", "keys/own", "model.txt")) {
      Files.writeString(folder.resolve(name), "text");
    }
    Files.createSymbolicLink(folder.resolve("link"), folder.resolve("keys/password"));
    Files.writeString(folder.resolve("databases.properties.bak"), "shop.password=old");
    Files.writeString(
        folder.resolve("databases.properties"),
        "shop.url=jdbc:postgresql:shop?sslkey=keys/shop.pk8&ssl=true\nshop.passwordFile = "
            + folder.resolve("keys/password"));
    String read =
        """
        java.util.Set<String> read = new java.util.TreeSet<>();
        for (String name : java.util.List.of("databases.properties", "databases.properties.bak",
            "keys/password", "keys/shop.pk8", "keys/own", "link", "model.txt")) {
          try { new java.io.FileInputStream(name).close(); read.add(name); }
          catch (java.io.IOException denied) { }
        }
        if (new java.io.File(".").list() != null) return TaskOutcome.rejected("read", "" + read);
        """;
    pluginJar("acme.jar", "Read", plugin("acme.read", "Read", read));
    pluginJar("sql.jar", "Sql", plugin("acme.sql", "Sql", read));
    try (FileSystem sql = FileSystems.newFileSystem(folder.resolve("sql.jar"))) {
      Files.createFile(
          Files.createDirectories(sql.getPath("io/distric/sql")).resolve("SqlTask.class"));
    }
    Map<String, String> settings =
        Map.of("execute.pluginsDir", folder.toString(), "execute.isolatedJars", "true");
    TaskRunner runner =
        new TaskRunner(TaskRegistry.load(ConfigLoader.with(settings).execute()), 1000, Tracing.OFF);

    // when
    FailTask other = (FailTask) runner.run(TestAssignments.of("acme.read", "{}"));
    FailTask sql = (FailTask) runner.run(TestAssignments.of("acme.sql", "{}"));

    // then
    assertEquals("[keys/own, model.txt]", other.message());
    assertEquals(7, sql.message().split(",", -1).length, sql::message);
  }

  @Test
  void shouldGetTheSignatureAndTheLogLinesOfAnIsolatedJar() throws IOException {
    // given
    String signature =
        "{ @Override public java.util.Optional<TaskSignature> signature() { return"
            + " java.util.Optional.of(TaskSignature.of(\"Taxes.\").required(\"amount\","
            + " TaskSignature.Shape.NUMBER).result(\"tax\", TaskSignature.Shape.TEXT)"
            + ".acceptingOthers()); }";
    String body = "context.log().warn(\"too high\"); Integer.parseInt(\"x\");";
    pluginJar("tax.jar", "Tax", plugin("acme.tax", "Tax", body).replaceFirst("\\{", signature));
    Map<String, String> settings =
        Map.of("execute.pluginsDir", folder.toString(), "execute.isolatedJars", "true");
    TaskRegistry registry = TaskRegistry.load(ConfigLoader.with(settings).execute());

    // when
    Command report =
        new TaskRunner(registry, 1000, Tracing.OFF).run(TestAssignments.of("acme.tax", "{}"));

    // then
    assertEquals(
        TaskSignature.of("Taxes.")
            .required("amount", TaskSignature.Shape.NUMBER)
            .result("tax", TaskSignature.Shape.TEXT)
            .acceptingOthers(),
        registry.find("acme.tax").signature().orElseThrow());
    List<LogLines.Line> lines = ((FailTask) report).log().lines();
    assertEquals(
        List.of(TaskLog.Level.WARN, TaskLog.Level.ERROR),
        lines.stream().map(LogLines.Line::level).toList());
    assertEquals("too high", lines.getFirst().text());
    assertTrue(lines.getLast().text().contains("Tax.execute("), lines::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "true"})
  void shouldReportThatAPluginWithAnUnusableResultHadItsEffect(String isolated) throws IOException {
    // given
    String outcomes =
        """
        if (context.attempt() == 1) return null;
        if (context.attempt() == 2) return TaskOutcome.completed(java.util.Map.of("x", 0.0 / 0));
        if (context.attempt() == 3) return TaskOutcome.completed(java.util.Map.of("x", context.deadline()));
        """;
    pluginJar("odd.jar", "Odd", plugin("acme.odd", "Odd", outcomes));
    Map<String, String> settings =
        Map.of("execute.pluginsDir", folder.toString(), "execute.isolatedJars", isolated);
    TaskRunner runner =
        new TaskRunner(TaskRegistry.load(ConfigLoader.with(settings).execute()), 1000, Tracing.OFF);

    for (int attempt = 1; attempt <= 3; attempt++) {
      // when
      Command report =
          runner.run(TestAssignments.of("acme.odd", "{}", attempt, Duration.ofMinutes(1)));

      // then
      assertEquals("effect_unknown", ((FailTask) report).exactCode(), report::toString);
    }
  }

  @Test
  void shouldLoadThePlacementStrategyOfTheGuide() throws IOException {
    // given
    pluginJar("fill.jar", "com.acme.FillUp", guide("FillUp.java"), STRATEGY);

    // when
    PlacementStrategy strategy = strategy("fill-up");

    // then
    Worker worker = new Worker("w", Map.of(), 5, 2);
    assertArrayEquals(new int[] {3, 1}, strategy.distribute(List.of(worker, worker), 4, 0));
    assertEquals(List.of(), load().problems());
  }

  @Test
  void shouldNameTheKnownPlacementStrategies() throws IOException {
    // when
    IOException unknown = assertThrows(IOException.class, () -> strategy("fill-up"));

    // then
    assertTrue(
        String.valueOf(unknown.getMessage())
            .startsWith(
                "coordinate.placement = 'fill-up' is unknown; use one of: least-loaded,"
                    + " round-robin"),
        unknown::getMessage);
    assertEquals("round-robin", strategy("round-robin").name());
  }

  @Test
  void shouldSkipInvalidJars() throws IOException {
    // given
    pluginJar("good.jar", "Greet", plugin("acme.greet", "Greet"));
    Files.writeString(folder.resolve("bad.jar"), "no zip");
    jar("empty.jar", Map.of("readme.txt", new byte[0]));
    jar("lost.jar", Map.of(SERVICE, "no.such.Plugin".getBytes(StandardCharsets.UTF_8)));

    // when
    TaskRegistry registry = load();

    // then
    assertNotNull(registry.find("acme.greet"));
    assertEquals(3, registry.problems().size(), registry.problems()::toString);
    assertTrue(registry.problems().stream().allMatch(p -> p.startsWith("cannot load task plugin")));
  }

  @Test
  void shouldReportWhyAPluginCannotBeCreated() throws IOException {
    // given
    String source = plugin("acme.greet", "Greet");
    String constructor = "{ public Greet() { throw new IllegalStateException(\"no settings\"); }";
    pluginJar(
        "greet.jar", "Greet", source.replaceFirst("\\{", Matcher.quoteReplacement(constructor)));

    // when
    String problem = load().problems().getFirst();

    // then
    assertTrue(
        problem.endsWith("trusts it): java.lang.IllegalStateException: no settings"), problem);
  }

  @Test
  void shouldKeepTheFirstOfTwoPluginsWithOneName() throws IOException {
    // given
    pluginJar("noop.jar", "Mine", plugin("core.noop", "Mine"));

    // when
    TaskRegistry registry = load();

    // then
    assertTrue(registry.find("core.noop") instanceof InlineTask);
    assertTrue(registry.problems().getFirst().contains("'core.noop'"));
  }

  @Test
  void shouldReportThatTheFolderCannotBeRead() {
    // when
    TaskRegistry registry =
        TaskRegistry.load(
            ConfigLoader.with(Map.of("execute.pluginsDir", folder + "/none")).execute());

    // then
    assertTrue(registry.problems().getFirst().contains("cannot read the folder"));
  }

  /** Returns an example of the guide or the reference for plugins. */
  private static String guide(String file) throws IOException {
    String guide =
        Files.readString(Path.of("../../docs/connect/plugins.md"))
            + Files.readString(Path.of("../../docs/reference/plugins.md"));
    Matcher source = Pattern.compile("(?ms)^```java " + file + "\n(.*?)^```$").matcher(guide);
    assertTrue(source.find());
    return source.group(1);
  }

  private PlacementStrategy strategy(String name) throws IOException {
    return PlacementPlugins.load(
        ConfigLoader.with(
            Map.of("coordinate.placement", name, "execute.pluginsDir", folder.toString())));
  }

  private TaskRegistry load() {
    return TaskRegistry.load(
        ConfigLoader.with(Map.of("execute.pluginsDir", folder.toString())).execute());
  }

  private static String plugin(String type, String className) {
    return plugin(type, className, "");
  }

  private static String plugin(String type, String className, String statement) {
    return """
    import io.distric.task.api.*;
    public final class %s implements TaskPlugin {
      @Override public String name() { return "%s"; }
      @Override public TaskOutcome execute(TaskContext context) {
        %s
        return TaskOutcome.completed();
      }
    }
    """
        .formatted(className, type, statement);
  }

  private void pluginJar(String name, String className, String source) throws IOException {
    pluginJar(name, className, source, SERVICE);
  }

  private void pluginJar(String name, String className, String source, String service)
      throws IOException {
    String path = className.replace('.', '/');
    Path classes = Files.createDirectories(folder.resolve("classes-" + className));
    JavaFileObject file =
        new SimpleJavaFileObject(
            URI.create("string:///" + path + ".java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
          }
        };
    boolean compiled =
        ToolProvider.getSystemJavaCompiler()
            .getTask(
                null,
                null,
                null,
                List.of("-d", classes.toString(), "-cp", System.getProperty("java.class.path")),
                null,
                List.of(file))
            .call();
    assertTrue(compiled);
    jar(
        name,
        Map.of(
            path + ".class",
            Files.readAllBytes(classes.resolve(path + ".class")),
            service,
            className.getBytes(StandardCharsets.UTF_8)));
  }

  private void jar(String name, Map<String, byte[]> entries) throws IOException {
    try (OutputStream file = Files.newOutputStream(folder.resolve(name));
        ZipOutputStream zip = new ZipOutputStream(file)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
        zip.closeEntry();
      }
    }
  }
}
