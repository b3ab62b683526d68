package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.LogLines;
import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import io.distric.task.api.TaskLog;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the limits that coordinators apply to the logs of workers. */
final class LogMessagesTest {

  @Test
  void shouldKeepTheLastLinesAndCountTheOthers() {
    // given
    Log.Builder sent = Log.newBuilder().setDropped(5);
    for (int i = 0; i < 16_384 + 488; i++) {
      sent.addLines(LogLine.newBuilder().setText("%016d".formatted(i)));
    }

    // when
    LogLines log = LogMessages.decode(sent.build());

    // then
    assertEquals(16_384, log.lines().size());
    assertEquals(5 + 488, log.dropped());
    assertEquals("%016d".formatted(16_384 + 487), log.lines().getLast().text());
    assertEquals(log, LogMessages.decode(LogMessages.encode(log)));
  }

  @Test
  void shouldCutALongLineBetweenCharactersAndAcceptAnyNumbers() {
    // given
    LogLine.Builder line =
        LogLine.newBuilder()
            .setText("😀".repeat(5000))
            .setLevelValue(77)
            .setTimeMillis(Long.MAX_VALUE);

    // when
    LogLines log = LogMessages.decode(Log.newBuilder().addLines(line).setDropped(-1).build());

    // then
    long end = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();
    assertEquals(
        List.of(new LogLines.Line(end, TaskLog.Level.INFO, "😀".repeat(1023) + "…")), log.lines());
    assertEquals(Integer.MAX_VALUE, log.dropped());
  }
}
