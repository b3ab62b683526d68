package io.distric.verticle.cli.node;

import io.distric.api.ProblemCode;
import io.distric.config.NodeConfig;
import io.distric.config.UnreadableFile;
import io.distric.folder.DamagedDataException;
import io.distric.replica.LostStateException;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.node.RunningMember;
import io.distric.verticle.node.RunningNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Starts nodes, and stops them when the process ends. */
public final class Nodes {

  private static final Duration STOP_MAX = Duration.ofSeconds(20);

  /** Time to stop after the jar was overwritten: missing classes can block the shutdown. */
  private static final Duration STOP_WITHOUT_JAR_MAX = Duration.ofSeconds(5);

  private Nodes() {}

  public static RunningNode launch(Session session, NodeConfig config)
      throws CliException, InterruptedException {
    try {
      return session.launcher().launch(config);
    } catch (IOException e) {
      throw startFailed(e);
    } catch (UncheckedIOException e) {
      throw startFailed(new IOException(e.getMessage(), e));
    }
  }

  /** Reports an unsafe address as a wrong configuration, after which systemd does not restart. */
  static void requireSafeHost(Session session, NodeConfig config) throws CliException, IOException {
    Optional<String> refusal = session.launcher().hostRefusal(config);
    if (refusal.isPresent()) {
      throw CliException.of(ProblemCode.BAD_CONFIGURATION, refusal.get(), ExitCode.USAGE);
    }
  }

  private static CliException startFailed(IOException why) {
    String message = UnreadableFile.describe(why);
    return why instanceof DamagedDataException || why instanceof LostStateException
        ? CliException.of(ProblemCode.DATA_DAMAGED, message, ExitCode.DAMAGED)
        : CliException.of(ProblemCode.START_FAILED, message, ExitCode.FAILED);
  }

  /**
   * Runs an action when the process receives a signal to end. The exit code is then 0.
   *
   * @return a function that removes the hook
   */
  public static Runnable addShutdownHook(Runnable stop) {
    RunningJar jar = new RunningJar(System.getProperty("java.class.path"));
    Thread hook =
        Thread.ofPlatform()
            .name("drain")
            .unstarted(
                () -> {
                  if (jar.isOverwritten()) {
                    stopWithoutJar(stop);
                  } else {
                    stop.run();
                  }
                  // After a signal, the exit code of the JVM would otherwise be 143 or 130.
                  Runtime.getRuntime().halt(ExitCode.OK);
                });
    Runtime.getRuntime().addShutdownHook(hook);
    return () -> remove(hook);
  }

  private static void stopWithoutJar(Runnable stop) {
    System.err.println(
        "The jar of this process was overwritten while it ran, so that it may not stop cleanly."
            + " To replace the jar of a running node, copy the new one to the same folder, and then"
            + " rename it to the name of the old one.");
    try {
      Thread.ofPlatform().name("stop").daemon().start(stop).join(STOP_WITHOUT_JAR_MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Runs a node until the process receives a signal to end.
   *
   * @param onReady is called when the node is ready
   * @return exit code
   */
  static int run(Session session, NodeConfig config, Consumer<RunningNode> onReady)
      throws Exception {
    requireSafeHost(session, config);
    StopSignal signal = new StopSignal();
    RunningNode node = signal.start(() -> launch(session, config), RunningNode::stop);
    onReady.accept(node);
    Optional<String> fault = node.awaitStop();
    if (fault.isPresent()) {
      signal.ignore();
      throw broken(node, fault.get());
    }
    return ExitCode.OK;
  }

  /** Runs a worker or a gossip-only member until the process receives a signal to end. */
  static int runMember(Callable<RunningMember> start) throws Exception {
    try {
      StopSignal signal = new StopSignal();
      Optional<String> denial = signal.start(start, RunningMember::stop).awaitStop();
      if (denial.isPresent()) {
        signal.ignore();
        throw CliException.of(ProblemCode.UNAUTHORIZED, denial.get(), ExitCode.FAILED);
      }
      return ExitCode.OK;
    } catch (IOException e) {
      throw startFailed(e);
    }
  }

  /** Stops a node after a fatal error, and returns the error to report. */
  private static CliException broken(RunningNode node, String fault) throws InterruptedException {
    Thread.ofPlatform().name("stop").daemon().start(node::stop).join(STOP_MAX);
    return CliException.of(
        ProblemCode.NODE_BROKEN, fault + "; start the node again", ExitCode.BROKEN);
  }

  private static void remove(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is already ending, so the hook runs.
    }
  }
}
