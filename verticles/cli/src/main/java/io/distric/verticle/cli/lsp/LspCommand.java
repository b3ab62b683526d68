package io.distric.verticle.cli.lsp;

import io.distric.dsl.task.TaskDescription;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.client.NodeTaskTypes;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.services.LanguageClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric lsp --stdio}. */
@Command(
    description = {
      "Runs a language server for an editor, until the editor sends exit.",
      "With --url, --data or DISTRIC_URL, it also knows the task types that the workers of this"
          + " node have reported."
    })
public final class LspCommand implements CliCommand {

  private static final long TASK_TYPES_SECONDS = 3;

  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = "--stdio",
      required = true,
      description = "Use standard input and output, the only supported transport.")
  private boolean stdio;

  @Override
  public int run(Session session) throws IOException, InterruptedException {
    Terminal terminal = session.terminal();
    NodeTaskTypes types = new NodeTaskTypes(node, terminal);
    return stdio && serve(terminal.in(), terminal.out(), types::read)
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  /**
   * Answers requests until the editor sends exit or closes its stream.
   *
   * @param in requests of the editor
   * @param out responses and notifications
   * @param tasks reads the task types of users, and can block; empty: keep the last ones
   * @return true if the editor sent shutdown before exit
   * @throws IOException if the connection fails
   * @throws InterruptedException if the thread was interrupted
   */
  static boolean serve(
      InputStream in, OutputStream out, Supplier<Optional<List<TaskDescription>>> tasks)
      throws IOException, InterruptedException {
    try (ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("lsp").daemon().factory());
        ScheduledExecutorService reader =
            Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("lsp-task-types").daemon().factory())) {
      DistricLanguageServer server = new DistricLanguageServer(thread);
      Launcher<LanguageClient> launcher =
          new Launcher.Builder<LanguageClient>()
              .setLocalServices(List.of(server, server.views()))
              .setClassLoader(LanguageClient.class.getClassLoader())
              .setRemoteInterface(LanguageClient.class)
              .setInput(in)
              .setOutput(out)
              .create();
      server.connect(launcher.getRemoteProxy());
      var _ =
          reader.scheduleWithFixedDelay(
              () -> tasks.get().ifPresent(server::useTasks),
              0,
              TASK_TYPES_SECONDS,
              TimeUnit.SECONDS);
      Future<Void> listening = launcher.startListening();
      server.onExit(() -> listening.cancel(true));
      await(listening, server);
      reader.shutdownNow();
      thread.shutdownNow();
      return server.isShutDown();
    }
  }

  private static void await(Future<Void> listening, DistricLanguageServer server)
      throws IOException, InterruptedException {
    try {
      listening.get();
    } catch (CancellationException exit) {
      // The editor sent exit.
    } catch (ExecutionException broken) {
      if (!server.isShutDown()) {
        throw new IOException("the connection to the editor failed: " + broken.getCause(), broken);
      }
    }
  }
}
