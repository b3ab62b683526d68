package io.distric.verticle.cli.node;

import io.distric.api.ProblemCode;
import io.distric.config.ConfigException;
import io.distric.config.ConfigLoader;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.launcher.application.HookContext;
import io.vertx.launcher.application.VertxApplication;
import io.vertx.launcher.application.VertxApplicationHooks;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code distric run VERTICLE …}: runs a verticle with the application launcher of Vert.x. Clusters
 * use {@link EventBusCluster}.
 */
@Command(
    description = "Runs a verticle with Vert.x's application launcher; -h shows its options.",
    customSynopsis =
        "distric run [--config FILE] [--class-path PATH] VERTICLE [-cluster] [-conf JSON|FILE]"
            + " [-instances N] ...")
public final class RunCommand implements CliCommand {

  private static final long CHECK_MILLIS = 500;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "For -cluster: file with the sections bus, tls and cluster.")
  private @Nullable Path config;

  @Option(
      names = {"-cp", "--class-path"},
      paramLabel = "PATH",
      description = "Jars and folders with your classes, as for java: 'target/classes:lib/*'.")
  private List<String> classPath = new ArrayList<>();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> words = List.of();

  private RunCommand() {}

  public static CommandLine line() {
    // The launcher parses the options itself.
    return new CommandLine(new RunCommand())
        .setUnmatchedOptionsArePositionalParams(true)
        .setStopAtPositional(true);
  }

  @Override
  public int run(Session session) throws Exception {
    takeClassPathFromWords();
    if (classPath.isEmpty()) {
      requireVerticle();
      return launch();
    }
    List<String> again = new ArrayList<>(List.of("run"));
    if (config != null) {
      again.add("--config=" + config);
    }
    again.addAll(words);
    ApplicationClassPath.run(
        ApplicationClassPath.expand(String.join(File.pathSeparator, classPath)), again);
    return ExitCode.OK;
  }

  /** The class path can also follow the verticle, among the options for the launcher. */
  private void takeClassPathFromWords() throws CliException {
    List<String> others = new ArrayList<>();
    for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      if (!word.matches("(-cp|--class-path)(=.*)?")) {
        others.add(word);
      } else if (word.contains("=")) {
        classPath.add(word.substring(word.indexOf('=') + 1));
      } else if (rest.hasNext()) {
        classPath.add(rest.next());
      } else {
        throw CliException.usage(word + " needs jars or folders, such as target/classes");
      }
    }
    words = others;
  }

  /** The launcher would join the cluster first, and then print a stack trace. */
  private void requireVerticle() throws IOException {
    String name = words.isEmpty() ? "" : words.getFirst();
    if (name.endsWith(".jar")) {
      throw new IOException(
          "expected the class of a verticle, but found '%s'; name jars in --class-path, and put quotes around a wildcard: --class-path 'lib/*'"
              .formatted(name));
    }
    // Other forms of names belong to the verticle factories of Vert.x.
    if (name.matches("([\\w.]+\\.)?[A-Z][\\w$]*")
        && RunCommand.class.getResource("/" + name.replace('.', '/') + ".class") == null) {
      throw new IOException(
          "the class '%s' was not found; check its full name, and name its jar or folder with --class-path"
              .formatted(name));
    }
  }

  private int launch() throws CliException, ConfigException, IOException, InterruptedException {
    String[] arguments = ConfOption.read(words).toArray(String[]::new);
    Hooks hooks = new Hooks(cluster());
    // Prints the usage after an error, but does not end this process.
    int code = new VertxApplication(arguments, hooks, true, false) {}.launch();
    if (hooks.refused != null) {
      throw hooks.refused;
    }
    if (code != 0) {
      return code == ExitCode.USAGE ? ExitCode.USAGE : ExitCode.FAILED;
    }
    Vertx vertx = hooks.vertx;
    if (vertx == null) {
      return ExitCode.OK;
    }
    // The launcher closes Vert.x after a signal. The hook only waits for this, because a second
    // close() would return at once.
    Runnable removeHook = Nodes.addShutdownHook(hooks.closed::join);
    while (!hooks.stopped.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
      if (vertx.deploymentIDs().equals(Set.of(hooks.watch))) {
        removeHook.run();
        throw CliException.of(
            ProblemCode.NODE_BROKEN,
            "the verticle has undeployed itself; see the log, and start it again",
            ExitCode.BROKEN);
      }
    }
    removeHook.run();
    return ExitCode.OK;
  }

  /** Reads the settings of the clustered event bus; null without {@code -cluster}. */
  private @Nullable EventBusCluster cluster() throws ConfigException, IOException {
    return words.stream().anyMatch(word -> word.matches("(?i)-c|--?cluster"))
        ? EventBusCluster.open(ConfigLoader.loadProcess(config, Map.of()).config())
        : null;
  }

  /**
   * Replaces the cluster settings of Vert.x, which accept connections from other hosts, and notices
   * when Vert.x closes.
   */
  private static final class Hooks implements VertxApplicationHooks {
    private final @Nullable EventBusCluster cluster;

    /** Released when Vert.x begins to close. */
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Completes when Vert.x has closed. */
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** Why Vert.x must not start; null if it may. */
    private @Nullable IOException refused;

    /** Null if the launcher only printed its help. */
    private @Nullable Vertx vertx;

    /** Deployment of the verticle that notices the end of Vert.x. */
    private String watch = "";

    Hooks(@Nullable EventBusCluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public void beforeStartingVertx(HookContext context) {
      if (cluster == null) {
        return;
      }
      try {
        cluster.secure(context.vertxOptions().getEventBusOptions());
      } catch (IOException wrong) {
        // The launcher ends without the message of an exception.
        refused = wrong;
        throw new UncheckedIOException(wrong);
      }
    }

    @Override
    public VertxBuilder createVertxBuilder(VertxOptions options) {
      VertxBuilder builder = VertxApplicationHooks.super.createVertxBuilder(options);
      return cluster == null ? builder : builder.withClusterManager(cluster.manager());
    }

    @Override
    public void afterVertxStopped(HookContext context) {
      closed.complete(null);
    }

    @Override
    public void afterFailureToStopVertx(HookContext context, Throwable failure) {
      closed.complete(null);
    }

    @Override
    public void beforeDeployingVerticle(HookContext context) {
      if (cluster != null) {
        cluster.admitNodes(context.vertx().eventBus());
      }
      // Deployed first, so that it notices the end even if the started verticle closes Vert.x at
      // once.
      VerticleBase first =
          new VerticleBase() {
            @Override
            public Future<?> stop() {
              stopped.countDown();
              return Future.succeededFuture();
            }
          };
      watch = context.vertx().deployVerticle(first).await();
      vertx = context.vertx();
    }
  }
}
