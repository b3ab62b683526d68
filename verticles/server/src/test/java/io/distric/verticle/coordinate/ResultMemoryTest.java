package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.distric.command.Command;
import io.distric.command.LogLines;
import io.distric.protocol.ReportBatch;
import io.distric.task.api.TaskLog;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ResultMemoryTest {

  private final ResultMemory memory = new ResultMemory(1000, 1000, 4 << 20);
  private final Command small = new Command.CompleteTask(new UUID(1, 1), 1, new byte[10]);
  private final Command large = new Command.CompleteTask(new UUID(1, 2), 3, new byte[5000]);
  private final ReportBatch batch = new ReportBatch(0, "w", "s", List.of(small, large), "");

  @Test
  void shouldKeepResultsBelowTheLimit() {
    assertSame(batch, memory.limit(batch, 499));
    assertEquals(batch, memory.limit(batch, 1499));
  }

  @Test
  void shouldOnlyCountLogLinesFromHalfOfTheLimitOn() {
    // given
    LogLines log = new LogLines.Builder().add(1, TaskLog.Level.INFO, "a line").build();
    Command logged = new Command.CompleteTask(new UUID(1, 1), 1, new byte[10], log);

    // when
    ReportBatch limited = memory.limit(new ReportBatch(0, "w", "s", List.of(logged), ""), 500);

    // then
    LogLines kept = ((Command.CompleteTask) limited.reports().getFirst()).log();
    assertEquals(List.of(), kept.lines());
    assertEquals(1, kept.dropped());
  }

  @Test
  void shouldShortenTheLongLogsBeyondAQuarterOfTheLimit() {
    // given
    Command.KeepLog logged = new Command.KeepLog(new UUID(1, 1), 1, longLog());

    // when
    ReportBatch limited =
        new ResultMemory(1 << 20, 1 << 20, 4 << 20).limit(batch.with(List.of(logged, logged)), 0);

    // then
    assertEquals(List.of(logged, logged.withLog(logged.log().after(184))), limited.reports());
  }

  @Test
  void shouldShortenALogThatWouldNotFitIntoAnEntryWithItsResult() {
    // given
    ResultMemory smallEntries = new ResultMemory(1 << 30, 1 << 30, 256 << 10);
    LogLines log = longLog();
    Command report = new Command.CompleteTask(new UUID(1, 1), 1, new byte[128 << 10], log);
    Command.KeepLog unreported = new Command.KeepLog(new UUID(1, 2), 1, log);

    // when
    Command limited = smallEntries.limit(batch.with(List.of(report)), 0).reports().getFirst();

    // then
    assertEquals(log.after(184), assertInstanceOf(Command.CompleteTask.class, limited).log());
    assertEquals(unreported.withLog(log.after(184)), smallEntries.limit(unreported, 0));
  }

  @Test
  void shouldFailTasksWithLongResultsAboveTheLimit() {
    // when
    List<Command> reports = memory.limit(batch, 1500).reports();

    // then
    assertSame(small, reports.get(0));
    Command.FailTask failed = assertInstanceOf(Command.FailTask.class, reports.get(1));
    assertEquals(new UUID(1, 2), failed.task());
    assertEquals(3, failed.attempt());
    assertEquals("result_too_large", failed.code());
  }

  private static LogLines longLog() {
    LogLines.Builder lines = new LogLines.Builder().extended();
    for (int i = 0; i < 200; i++) {
      lines.add(i, TaskLog.Level.INFO, "x".repeat(1000));
    }
    return lines.build();
  }
}
