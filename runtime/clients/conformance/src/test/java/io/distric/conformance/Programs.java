package io.distric.conformance;

import io.distric.task.api.TaskPlugin;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The workers of this repository. */
final class Programs {

  static final Path JAR = Path.of(System.getProperty("distric.jar"));

  private static final Path CLIENTS = Path.of("..").toAbsolutePath().normalize();

  /** The folder of each library, by the name of its program. */
  private static final Map<String, String> LIBRARIES =
      Map.of(
          "python", "python", "typescript", "typescript", "java", "java-worker", "vertx", "vertx");

  /** The names that {@code distric worker} has for variables of the contract. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "DISTRIC_COORDINATORS", "DISTRIC_CLUSTER_COORDINATORS",
          "DISTRIC_KEY", "DISTRIC_HTTP_KEY",
          "DISTRIC_AUTHORITIES", "DISTRIC_TLS_AUTHORITIES_FILE",
          "DISTRIC_WORKER_NAME", "DISTRIC_NODE_ID",
          "DISTRIC_WORKER_SLOTS", "DISTRIC_EXECUTE_CAPACITY",
          "DISTRIC_WORKER_LABELS", "DISTRIC_EXECUTE_LABELS",
          "DISTRIC_WORKER_ZONE", "DISTRIC_NODE_ZONE",
          "DISTRIC_WORKER_GRACE", "DISTRIC_EXECUTE_GRACE",
          "DISTRIC_WORKER_ISOLATION_REQUIRED", "DISTRIC_EXECUTE_ISOLATION_REQUIRED");

  private Programs() {}

  /** Returns the programs that the property {@code distric.workers} names; by default all. */
  static List<WorkerProgram> selected(Path dir) throws IOException {
    List<WorkerProgram> programs = new ArrayList<>();
    String all = "builtin,python,typescript,java,vertx";
    for (String name : System.getProperty("distric.workers", all).split(",", -1)) {
      programs.add(name.equals("builtin") ? builtIn(dir) : library(name));
    }
    return programs;
  }

  private static WorkerProgram library(String name) {
    Path program = CLIENTS.resolve(LIBRARIES.get(name)).resolve("conformance-worker");
    return new WorkerProgram(name, List.of(program.toString()));
  }

  /** Returns {@code distric worker} with the {@link PluginTasks}. */
  static WorkerProgram builtIn(Path dir) throws IOException {
    Path plugins = Files.createTempDirectory(dir, "plugins");
    writePlugin(plugins.resolve("conformance.jar"));
    List<String> command = ChildProcess.distric(JAR, "worker");
    command.addAll(List.of("--set", "execute.pluginsDir=" + plugins));
    // The tasks write their marks to files.
    command.addAll(List.of("--set", "execute.isolatedJars=false"));
    // A report is sent again after twice this time.
    command.addAll(List.of("--set", "coordinate.proposalTimeout=2s"));
    return new WorkerProgram("builtin", command, Programs::settings);
  }

  private static Map<String, String> settings(Map<String, String> variables) {
    Map<String, String> settings = new HashMap<>();
    variables.forEach((name, value) -> settings.put(SETTINGS.getOrDefault(name, name), value));
    settings.computeIfPresent("DISTRIC_EXECUTE_GRACE", (_, seconds) -> seconds + "s");
    if (settings.containsKey("DISTRIC_TLS_KEY_FILE")) {
      settings.put("DISTRIC_TLS_COORDINATORS", "node");
    }
    return settings;
  }

  private static void writePlugin(Path jar) throws IOException {
    StringBuilder services = new StringBuilder();
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> type : PluginTasks.class.getNestMembers()) {
        String file = type.getName().replace('.', '/') + ".class";
        zip.putNextEntry(new ZipEntry(file));
        try (InputStream bytes = type.getResourceAsStream("/" + file)) {
          bytes.transferTo(zip);
        }
        if (TaskPlugin.class.isAssignableFrom(type) && !type.isInterface()) {
          services.append(type.getName()).append('\n');
        }
      }
      zip.putNextEntry(new ZipEntry("META-INF/services/" + TaskPlugin.class.getName()));
      zip.write(services.toString().getBytes(StandardCharsets.UTF_8));
    }
  }
}
