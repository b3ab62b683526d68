package io.distric.verticle.cli.demo;

import io.distric.config.ConfigLoader;
import io.distric.verticle.cli.node.Nodes;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.JavaCommand;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.node.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * A node for the training of commands. It runs in another process, because a JVM loads all classes
 * of its cache at each start. Confined to one thread.
 */
public final class TrainingNode implements AutoCloseable {

  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED");
  private static final String READY = "ready ";

  private final Path folder;
  private final Process process;

  private TrainingNode(Path folder, Process process) {
    this.folder = folder;
    this.process = process;
  }

  /** Starts the node in a new temporary folder, and does not wait for it. */
  public static TrainingNode start() throws IOException {
    Path folder = Files.createTempDirectory("distric-train-");
    List<String> command = JavaCommand.withOnly(JVM_OPTIONS, "train-node", folder.toString());
    ProcessBuilder builder = new ProcessBuilder(command);
    return new TrainingNode(folder, builder.redirectError(ProcessBuilder.Redirect.INHERIT).start());
  }

  /** The temporary folder, which {@link #close} deletes. */
  public Path folder() {
    return folder;
  }

  /**
   * Waits until the node is ready, and returns the options with which a command reaches it. They
   * override all variables such as {@code DISTRIC_URL}, which may name a cluster of the user.
   */
  public List<String> awaitOptions() throws IOException {
    String url =
        process
            .inputReader()
            .lines()
            .filter(line -> line.startsWith(READY))
            .findFirst()
            .orElseThrow(() -> new IOException("the node for the training has not started"))
            .substring(READY.length());
    return List.of(
        "--url=" + url,
        "--key=" + Files.readString(folder.resolve("data").resolve("key")).strip(),
        "--namespace=default",
        "--authorities=");
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    PaymentsExample.delete(folder);
  }

  /** {@code distric train-node}. It reads standard input, so that it ends with its parent. */
  @Command(description = "Runs a node until standard input ends.", hidden = true)
  public static final class Serve implements CliCommand {

    @Parameters(paramLabel = "DIR", description = "Folder for the files of the node.")
    private Path folder = Path.of(".");

    @Override
    public int run(Session session) throws Exception {
      Files.createDirectories(folder.resolve("catalog"));
      RunningNode node =
          Nodes.launch(session, ConfigLoader.with(PaymentsExample.settings(folder, 0)));
      try {
        session.terminal().print(READY + node.url());
        var _ = session.terminal().in().readAllBytes();
        return ExitCode.OK;
      } finally {
        node.stop();
      }
    }
  }
}
