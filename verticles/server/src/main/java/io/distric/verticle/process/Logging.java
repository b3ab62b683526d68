package io.distric.verticle.process;

import io.distric.config.TelemetryConfig;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Configures logging: JSON lines or text, to standard error or a file. All output of a node goes
 * through a {@link LogQueue}, because a terminal or pipe blocks when nobody reads it. Thread-safe.
 */
public final class Logging {

  private static final int QUEUE_BYTES_MAX = 4 << 20;
  private static final long FLUSH_MILLIS = 1000;
  private static final LogQueue STANDARD_ERROR =
      new LogQueue(new FileOutputStream(FileDescriptor.err), QUEUE_BYTES_MAX);

  /** Does not use Logback. The JDK forgets the level of a logger to which nobody refers. */
  private static final java.util.logging.Logger GRPC_OF_RATIS =
      java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

  /** Warns with a stack trace if a member stops or connects again while an answer is on its way. */
  private static final java.util.logging.Logger RAFT_PORT =
      java.util.logging.Logger.getLogger(
          "org.apache.ratis.thirdparty.io.grpc.netty.NettyServerHandler");

  private static volatile LogQueue queue = STANDARD_ERROR;

  private Logging() {}

  /** Logs only warnings and errors, as text. For commands that do not start a node. */
  public static void warningsOnly() {
    apply(new TelemetryConfig("warn", "text", ""));
  }

  /** Whether SLF4J uses Logback, and the application has not configured it. */
  static boolean hasDefaults() {
    return usesLogback() && LogbackSettings.hasDefaults();
  }

  /** Keeps passwords out of a log that the application has configured. */
  static void hidePasswords() {
    if (usesLogback()) {
      LogbackSettings.hidePasswords();
    }
  }

  private static boolean usesLogback() {
    return LoggerFactory.getILoggerFactory()
        .getClass()
        .getName()
        .equals("ch.qos.logback.classic.LoggerContext");
  }

  /** Replaces the configuration of all loggers. */
  public static void apply(TelemetryConfig config) {
    queue =
        config.logFile().isEmpty()
            ? STANDARD_ERROR
            : new LogQueue(new LogFile(Path.of(config.logFile())), QUEUE_BYTES_MAX);
    LogbackSettings.apply(config, queue);
    GRPC_OF_RATIS.setLevel(java.util.logging.Level.WARNING);
    RAFT_PORT.setLevel(java.util.logging.Level.SEVERE);
  }

  /** Also queues the output that libraries and task plug-ins print. */
  static void queueStandardStreams() {
    LogQueue out = new LogQueue(new FileOutputStream(FileDescriptor.out), QUEUE_BYTES_MAX);
    System.setOut(new PrintStream(new QueuedStream(out), true, System.out.charset()));
    System.setErr(new PrintStream(new QueuedStream(STANDARD_ERROR), true, System.err.charset()));
  }

  /** Number of log lines that were dropped since the start. */
  static long dropped() {
    LogQueue current = queue;
    return STANDARD_ERROR.dropped() + (current == STANDARD_ERROR ? 0 : current.dropped());
  }

  /** Waits up to a second until the last lines are written. Call it before the process ends. */
  public static void flush() {
    try {
      queue.flush(FLUSH_MILLIS);
      STANDARD_ERROR.flush(FLUSH_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
