package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.distric.config.Scope;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class OverloadReportTest {

  private static final long SECOND = 1_000_000_000;

  private final Logger logger = (Logger) LoggerFactory.getLogger(OverloadReport.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final OverloadReport report = new OverloadReport(Scope.NODE, registry);

  @BeforeEach
  void listen() {
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  @Test
  void shouldLogOneLineAtTheBeginningAndOneAtTheEnd() {
    // when
    for (int second = 0; second < 12; second++) {
      if (second <= 7) {
        report.refused(second == 1 ? "reports" : "import", 100, second * SECOND);
      }
      report.endCalmOnes(second * SECOND);
    }

    // then
    assertEquals(2, lines().size(), lines()::toString);
    assertTrue(lines().getFirst().startsWith("An overload has begun: client 'import'"));
    assertEquals(
        "The overload has ended after 7 s. At least 800 messages were refused, from 'import',"
            + " 'reports'",
        lines().getLast());
    assertTrue(registry.getMeters().isEmpty());
  }

  @Test
  void shouldNameAtMostTenClients() {
    // when
    for (int i = 0; i < 50; i++) {
      report.refused("client-" + i, 1, 0);
    }
    int gauges = registry.get(Metrics.INGEST_OVERLOAD).gauges().size();
    report.endCalmOnes(2 * SECOND);

    // then
    assertEquals(10, gauges);
    assertTrue(lines().getLast().endsWith("'client-9' and other clients"), lines()::getLast);
  }

  private List<String> lines() {
    return log.list.stream()
        .filter(it -> it.getThreadName().equals(Thread.currentThread().getName()))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }
}
