package io.distric.verticle.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.layout.TTLLLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import io.distric.config.TelemetryConfig;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.slf4j.Logger;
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

  /** Whether Logback prints everything, because nobody has configured it. */
  static boolean hasDefaults() {
    return LoggerFactory.getILoggerFactory() instanceof LoggerContext context
        && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("console")
            instanceof ConsoleAppender<ILoggingEvent> console
        && console.getEncoder() instanceof LayoutWrappingEncoder<ILoggingEvent> encoder
        && encoder.getLayout() instanceof TTLLLayout;
  }

  /** Replaces the configuration of all loggers. */
  public static void apply(TelemetryConfig config) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    queue =
        config.logFile().isEmpty()
            ? STANDARD_ERROR
            : new LogQueue(new LogFile(Path.of(config.logFile())), QUEUE_BYTES_MAX);
    boolean json = config.logFormat().equals("json");
    QueueAppender appender = new QueueAppender(queue, json ? json(context) : text(context), !json);
    appender.setContext(context);
    appender.addFilter(new StopWarningFilter());
    appender.start();
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.toLevel(config.logLevel(), Level.INFO));
    root.addAppender(appender);
    // The INFO lines of these libraries do not help users of this product.
    context.getLogger("org.apache.ratis").setLevel(Level.WARN);
    // Warns of each late heartbeat, several times a second. Health checks name silent members.
    context.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender").setLevel(Level.ERROR);
    // Warns of each stream that a stopping member ends. Other loggers report failed requests.
    context
        .getLogger("org.apache.ratis.grpc.server.GrpcServerProtocolService")
        .setLevel(Level.ERROR);
    // Warns when a node that stops has to end a stream to another member by force.
    context.getLogger("org.apache.ratis.grpc.GrpcUtil").setLevel(Level.ERROR);
    GRPC_OF_RATIS.setLevel(java.util.logging.Level.WARNING);
    RAFT_PORT.setLevel(java.util.logging.Level.SEVERE);
    context.getLogger("io.netty").setLevel(Level.WARN);
    context.getLogger("io.vertx").setLevel(Level.WARN);
    // Warns "Connection evicted" when a client closes during a handshake.
    context.getLogger("io.vertx.core.http.impl.HttpClientConnection").setLevel(Level.ERROR);
    // The source reports the errors of this client, whose debug output contains passwords.
    context.getLogger("io.vertx.mqtt").setLevel(Level.OFF);
    // Repeats the same warning several times a second while a broker does not answer.
    context.getLogger("org.apache.kafka").setLevel(Level.ERROR);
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

  private static Encoder<ILoggingEvent> json(LoggerContext context) {
    JsonEncoder encoder = new JsonEncoder();
    encoder.setContext(context);
    encoder.setWithContext(false);
    encoder.setWithSequenceNumber(false);
    encoder.setWithNanoseconds(false);
    encoder.setWithArguments(false);
    encoder.setWithMessage(false);
    encoder.setWithFormattedMessage(true);
    encoder.start();
    return encoder;
  }

  private static Encoder<ILoggingEvent> text(LoggerContext context) {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern("%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n");
    encoder.start();
    return encoder;
  }
}
