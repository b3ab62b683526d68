package io.distric.verticle.cli.node;

import io.distric.client.Messages;
import io.distric.config.NamespaceSettings;
import io.distric.config.NodeConfig;
import io.distric.folder.KeyFile;
import io.distric.task.isolation.TaskIsolation;
import io.distric.time.NodeClock;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.node.NodeLauncher;
import io.distric.verticle.node.ProductVersion;
import io.distric.verticle.node.RunningNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric dev}. */
@Command(
    description =
        "Runs a single node with all roles on the loopback address, with durable storage.",
    sortOptions = false)
public final class DevCommand implements CliCommand {

  /** A message that matches the fraud rules in the README. */
  private static final String EXAMPLE = "{\"card\": \"4111\", \"amount\": 3500}";

  private static final int EXAMPLE_BYTES_MAX = 1_000;

  @Mixin private final NodeFlags flags = new NodeFlags();

  @Option(
      names = "--test-clock",
      description = "Let tests skip time. Needs a new data folder, which no node can use again.")
  boolean testClock;

  @Override
  public int run(Session session) throws Exception {
    if (testClock && flags.data == null) {
      throw CliException.usage(
          "--test-clock needs --data with a new folder, because no node can use that folder again");
    }
    Terminal terminal = session.terminal();
    NodeConfig loaded = load(terminal);
    NodeConfig config =
        testClock ? NamespaceSettings.withClock(loaded, new NodeClock.Skipping()) : loaded;
    // Output that is no terminal can end in a log, and a key that is not new can be in use.
    boolean showsKey =
        terminal.interactive()
            && config.http().key().isEmpty()
            && !Files.exists(Path.of(config.node().data(), KeyFile.NAME));
    NodeLauncher launcher = session.launcher().reporting(node -> waiting(terminal, node, showsKey));
    Session reporting =
        new Session(terminal, launcher, session.members(), session.workers(), session.erasures());
    return Nodes.run(reporting, config, node -> welcome(terminal, config, node, showsKey));
  }

  /** On a system without the sandbox, scripts and plugins run without it. */
  private NodeConfig load(Terminal terminal) throws Exception {
    Map<String, String> defaults = defaults(terminal);
    NodeConfig config = flags.load(defaults).config();
    if (!config.execute().hasOwnCode() || TaskIsolation.Support.ofThisSystem().hidesFiles()) {
      return config;
    }
    terminal.print(
        "The sandbox needs Linux 5.13 or later with Landlock. Without it, scripts and plugins can"
            + " read the key and the data of this node.");
    defaults.put("execute.isolationRequired", "false");
    return flags.load(defaults).config();
  }

  /** Defaults that allow several dev nodes on a machine and make the log readable for people. */
  private static Map<String, String> defaults(Terminal terminal) {
    Map<String, String> defaults = new HashMap<>();
    defaults.put("replica.port", "0");
    defaults.put("catalog.dirAcceptsEffects", "true");
    defaults.put("ingest.unmatchedBytesMax", "8Mi");
    if (terminal.interactive() || logsToTerminal()) {
      defaults.put("telemetry.logFormat", "text");
    }
    return defaults;
  }

  /** Whether standard error is a terminal, also if the input or the output is redirected. */
  private static boolean logsToTerminal() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/2"))
          .toString()
          .matches("/dev/(pts/|tty).*");
    } catch (IOException notLinux) {
      return false;
    }
  }

  private static void waiting(Terminal terminal, RunningNode node, boolean showsKey) {
    terminal.print("DistriC " + ProductVersion.text() + " waits for its rules: " + node.url());
    printKey(terminal, node, showsKey);
    terminal.print(
        "Messages get status 503 until the watched folder is applied. The log shows its errors.");
  }

  private static void printKey(Terminal terminal, RunningNode node, boolean showsKey) {
    node.key()
        .map(key -> showsKey ? key : "in " + node.data().resolve(KeyFile.NAME))
        .ifPresent(key -> terminal.print("  key      " + key + "  (send it as X-API-Key)"));
  }

  private static void welcome(
      Terminal terminal, NodeConfig config, RunningNode node, boolean showsKey) {
    terminal.print("DistriC " + ProductVersion.text() + " is ready: " + node.url());
    if (config.console().enabled()) {
      String address = config.console().address().map(URI::toString).orElse(node.url() + "/");
      terminal.print(
          "  console  " + address + (node.key().isPresent() ? "  (log in with the key)" : ""));
    }
    printKey(terminal, node, showsKey);
    terminal.print("  data     " + node.data());
    if (!config.catalog().dir().isEmpty()) {
      terminal.print(
          "  catalog  " + config.catalog().dir() + " (changed files are applied at once)");
    } else {
      terminal.print("  rules    distric apply -f DIR (apply them before you send messages)");
    }
    String file = node.data().resolve(KeyFile.NAME).toString().replace("'", "'\\''");
    String key = node.key().isPresent() ? "-H \"X-API-Key: $(cat '" + file + "')\" " : "";
    terminal.print("  example  of a message; change its fields to those that your rules read:");
    terminal.print(
        "           curl %s-H 'Content-Type: application/json' -d '%s'  %s"
            .formatted(
                key,
                example(config.catalog().dir()).replace("'", "'\\''"),
                node.url() + Messages.PATH));
    terminal.print("Ctrl-C stops it.");
  }

  /** Returns the first example message beside the rules, such as that of {@code distric init}. */
  static String example(String catalog) {
    Path file = Path.of(catalog, "messages.ndjson");
    if (catalog.isEmpty() || !Files.isRegularFile(file)) {
      return EXAMPLE;
    }
    try (InputStream in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(EXAMPLE_BYTES_MAX), StandardCharsets.UTF_8);
      return start.lines().findFirst().filter(line -> line.matches("\\{\\P{Cc}*}")).orElse(EXAMPLE);
    } catch (IOException unreadable) {
      return EXAMPLE;
    }
  }
}
