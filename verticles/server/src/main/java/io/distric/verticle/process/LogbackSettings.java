package io.distric.verticle.process;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.layout.TTLLLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.distric.config.SecretsConfig;
import io.distric.config.TelemetryConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback. {@link Logging} names no class of Logback, because an application can exclude
 * this library.
 *
 * <p>Logback calls this service after the configurators of the application. Without a configuration
 * file, it would print the debug messages of all libraries before the first verticle starts.
 */
@ConfiguratorRank(ConfiguratorRank.FALLBACK)
public final class LogbackSettings extends ContextAwareBase implements Configurator {

  /** Key in the context for the value of {@link #settings} before any change. */
  private static final String DEFAULTS = LogbackSettings.class.getName();

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    DefaultJoranConfigurator files = new DefaultJoranConfigurator();
    files.setContext(context);
    if (files.configure(context) != ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
      BasicConfigurator console = new BasicConfigurator();
      console.setContext(context);
      boolean untouched = settings(context).equals(settings(new LoggerContext()));
      console.configure(context);
      if (untouched) {
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
        quietLibraries(context);
        context.putObject(DEFAULTS, settings(context));
      }
    }
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** Whether neither a file nor code has set a level or an appender. */
  static boolean hasDefaults() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    Object defaults = context.getObject(DEFAULTS);
    if (defaults != null) {
      return settings(context).equals(defaults);
    }
    // A build that merges jars can lose the file of this service. Logback then prints everything.
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    return root.getAppender("console") instanceof ConsoleAppender<ILoggingEvent> console
        && console.getEncoder() instanceof LayoutWrappingEncoder<ILoggingEvent> encoder
        && encoder.getLayout() instanceof TTLLLayout
        && settings(context).equals(List.of("ROOT=DEBUG", console));
  }

  private static List<Object> settings(LoggerContext context) {
    List<Object> settings = new ArrayList<>();
    for (ch.qos.logback.classic.Logger logger : context.getLoggerList()) {
      if (logger.getLevel() != null) {
        settings.add(logger.getName() + '=' + logger.getLevel());
      }
      logger.iteratorForAppenders().forEachRemaining(settings::add);
    }
    return settings;
  }

  /** Replaces all settings, and writes the log to a queue. */
  static void apply(TelemetryConfig config, LogQueue queue) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    boolean json = config.logFormat().equals("json");
    QueueAppender appender = new QueueAppender(queue, json ? json(context) : text(context), !json);
    appender.setJournal(
        config.logFile().isEmpty()
            && JournalPriority.isJournal(Path.of("/proc/self/fd/2"), SecretsConfig.variables()));
    appender.setContext(context);
    appender.addFilter(new StopWarningFilter());
    appender.start();
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.toLevel(config.logLevel(), Level.INFO));
    root.addAppender(appender);
    quietLibraries(context);
  }

  static void hidePasswords() {
    hidePasswords((LoggerContext) LoggerFactory.getILoggerFactory());
  }

  private static void hidePasswords(LoggerContext context) {
    // The source reports the errors of this client, whose debug output contains passwords.
    ch.qos.logback.classic.Logger mqtt = context.getLogger("io.vertx.mqtt");
    if (mqtt.getLevel() == null) {
      mqtt.setLevel(Level.OFF);
    }
  }

  private static void quietLibraries(LoggerContext context) {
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
    context.getLogger("com.hazelcast").setLevel(Level.WARN);
    // These warn at each start: of the schema in the file of Vert.x, of closed packages of the JDK,
    // and of a subsystem that Vert.x does not use.
    context.getLogger("com.hazelcast.config.AbstractXmlConfigHelper").setLevel(Level.ERROR);
    context.getLogger("com.hazelcast.instance.impl.HazelcastInstanceFactory").setLevel(Level.ERROR);
    context.getLogger("com.hazelcast.cp.CPSubsystem").setLevel(Level.ERROR);
    context.getLogger("io.netty").setLevel(Level.WARN);
    context.getLogger("io.vertx").setLevel(Level.WARN);
    // Warns "Connection evicted" when a client closes during a handshake.
    context.getLogger("io.vertx.core.http.impl.HttpClientConnection").setLevel(Level.ERROR);
    hidePasswords(context);
    // Repeats the same warning several times a second while a broker does not answer.
    context.getLogger("org.apache.kafka").setLevel(Level.ERROR);
    // Logs an error whenever a poll has reached its limit of unpacked bytes.
    context
        .getLogger("org.apache.kafka.clients.consumer.internals.CompletedFetch")
        .setLevel(Level.OFF);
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
