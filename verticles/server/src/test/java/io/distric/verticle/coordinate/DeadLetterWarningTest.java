package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class DeadLetterWarningTest {

  @Test
  void shouldWarnOnceAnHourWhileTheLimitIsExceeded() {
    // given
    Logger logger = (Logger) LoggerFactory.getLogger(DeadLetterWarning.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    DeadLetterWarning warning = new DeadLetterWarning("tasks-7", false);

    // when
    try {
      warning.check(100, 100, 0);
      warning.check(101, 100, 0);
      warning.check(102, 100, TimeUnit.MINUTES.toNanos(59));
      warning.check(103, 100, TimeUnit.MINUTES.toNanos(60));
    } finally {
      logger.detachAppender(lines);
    }

    // then
    assertEquals(
        List.of(101L, 103L), lines.list.stream().map(it -> it.getArgumentArray()[1]).toList());
  }
}
