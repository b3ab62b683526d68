package io.distric.verticle.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.distric.config.TelemetryConfig;
import io.distric.verticle.process.Logging;
import io.distric.verticle.process.ProcessSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class LoggingTest {

  @TempDir private Path dir;

  @AfterEach
  void restore() {
    Logging.warningsOnly();
  }

  @Test
  void shouldTurnTheMqttClientOffUnlessItHasALevel() {
    // given
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    TelemetryConfig config = new TelemetryConfig("info", "text", "");
    context.reset();
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.DEBUG);

    // when
    ProcessSettings.applyToOwnProcess(config);

    // then
    assertTrue(context.getLogger("shop").isDebugEnabled());
    assertEquals(Level.OFF, context.getLogger("io.vertx.mqtt.impl").getEffectiveLevel());
    context.getLogger("io.vertx.mqtt").setLevel(Level.INFO);
    ProcessSettings.applyToOwnProcess(config);
    assertEquals(Level.INFO, context.getLogger("io.vertx.mqtt.impl").getEffectiveLevel());
  }

  @Test
  void shouldKeepTheWarningsOfOpenTelemetry() {
    // given
    java.util.logging.Logger exporter =
        java.util.logging.Logger.getLogger("io.opentelemetry.exporter");

    // when
    Logging.warningsOnly();

    // then
    assertTrue(exporter.isLoggable(java.util.logging.Level.WARNING));
  }

  @Test
  void shouldCutTheStackTraceOfAnEndlessRecursion() throws IOException {
    // given
    StackOverflowError endless = overflow();

    // when
    List<String> lines = log("json", "task failed", endless);

    // then
    assertEquals(1, lines.size());
    assertTrue(lines.getFirst().length() < 40_000, () -> "length " + lines.getFirst().length());
    JsonObject line = new JsonObject(lines.getFirst());
    assertEquals("task failed", line.getString("formattedMessage"));
    assertEquals(
        StackOverflowError.class.getName(), line.getJsonObject("throwable").getString("className"));
  }

  @Test
  void shouldCutALongMessage() throws IOException {
    // when
    List<String> lines = log("text", "x".repeat(1_000_000), new IllegalStateException("late"));

    // then
    assertTrue(lines.getFirst().endsWith("... (984000 more characters)"), lines::getFirst);
    assertTrue(String.join("\n", lines).length() < 40_000);
  }

  @Test
  void shouldNotLetTextFromOutsideFakeALogLine() throws IOException {
    // when
    List<String> lines =
        log("text", "no task 'a\n10:00:00 ERROR fake\u001b[2J'", new IllegalStateException("b\nc"));

    // then
    assertTrue(
        lines.getFirst().endsWith("no task 'a\\u000a10:00:00 ERROR fake\\u001b[2J'"),
        lines::getFirst);
    assertEquals("java.lang.IllegalStateException: b\\u000ac", lines.get(1));
  }

  @Test
  void shouldNotEscapeSlashesInJson() throws IOException {
    // given
    String message = "/srv/rules \\/ \"a\"\n\\\\";

    // when
    String line = log("json", message, new IllegalStateException()).getFirst();

    // then
    assertTrue(line.contains("/srv/rules"), line);
    assertEquals(message, new JsonObject(line).getString("formattedMessage"));
  }

  @Test
  void shouldEscapeTheDirectionOfTextInJson() throws IOException {
    // when
    List<String> lines =
        log("json", "no task 'a" + (char) 0x202e + "b'", new IllegalStateException());

    // then
    assertEquals(
        "no task 'a\\u202eb'", new JsonObject(lines.getFirst()).getString("formattedMessage"));
  }

  @Test
  void shouldDropOnlyTheWarningOfALogThatIsClosed() throws IOException {
    // given
    Path file = dir.resolve("node.log");
    Logging.apply(new TelemetryConfig("warn", "text", file.toString()));
    Logger writer =
        LoggerFactory.getLogger("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker");

    // when
    writer.warn("{} got interrupted while still running", "closed-log");
    writer.warn("{} cannot write", "broken-log");
    Logging.flush();

    // then
    String log = Files.readString(file);
    assertTrue(log.contains("broken-log") && !log.contains("closed-log"), log);
  }

  private List<String> log(String format, String message, Throwable thrown) throws IOException {
    // Threads of other tests may log warnings.
    Path file = dir.resolve("node.log");
    Logging.apply(new TelemetryConfig("error", format, file.toString()));
    LoggerFactory.getLogger(LoggingTest.class).error(message, thrown);
    Logging.flush();
    return Files.readAllLines(file);
  }

  private static StackOverflowError overflow() {
    try {
      return new StackOverflowError("never " + endless(0));
    } catch (StackOverflowError expected) {
      return expected;
    }
  }

  @SuppressWarnings("InfiniteRecursion") // is what the test needs
  private static int endless(int depth) {
    return 1 + endless(depth + 1);
  }
}
