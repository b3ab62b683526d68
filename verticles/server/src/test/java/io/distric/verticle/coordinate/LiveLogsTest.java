package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.LogLines;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.LiveLogBatch;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.TaskReferences;
import io.distric.task.api.TaskLog;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LiveLogsTest {

  private final LiveLogs logs = new LiveLogs();
  private final AttemptId id = start(1, 1);

  @Test
  void shouldJoinRepeatedAndLateLines() {
    // when
    send(id, lines(2, 4));
    send(id, lines(0, 3));
    send(id, lines(3, 5));

    // then
    assertEquals(lines(0, 5), logs.find(id));
  }

  @Test
  void shouldCountTheLinesBeforeAGapAsDropped() {
    // when
    send(id, lines(0, 2));
    send(id, lines(5, 7));

    // then
    assertEquals(lines(5, 7), logs.find(id));
  }

  @Test
  void shouldIgnoreLinesForAttemptsThatTheWorkerDoesNotRun() {
    // when
    boolean ofOtherWorker = logs.add(new LiveLogBatch(0, "other/1", Map.of(id, lines(0, 1))));
    boolean ofOtherAttempt = send(new AttemptId(id.task(), 2), lines(0, 1));

    // then
    assertFalse(ofOtherWorker || ofOtherAttempt);
    assertEquals(LogLines.NONE, logs.find(id));
  }

  @Test
  void shouldStoreOnlyTheLinesThatNoReportHas() {
    // given
    List<AttemptId> others = List.of(start(2, 1), start(3, 1), start(4, 1), start(5, 1));
    send(id, lines(0, 2));
    others.forEach(other -> send(other, lines(0, 2)));
    var _ = start(6, 1);

    // when
    logs.reported(new Command.CompleteTask(id.task(), 1, new byte[0]).withLog(lines(0, 3)));
    logs.reported(new Command.ReleaseTask(others.get(0).task(), 1));
    logs.cancelled(others.get(1).task());
    var _ = start(4, 2);
    logs.lost(List.of("w/1"));

    // then
    assertEquals(
        others.stream().map(it -> new Command.KeepLog(it.task(), 1, lines(0, 2))).toList(),
        logs.takeUnreported());
    assertEquals(LogLines.NONE, logs.find(id));
  }

  @Test
  void shouldOnlyCountLinesWhileItsMemoryIsFull() {
    // given
    LogLines large = new LogLines.Builder().add(0, TaskLog.Level.INFO, "x".repeat(4096)).build();
    IntStream.range(0, LiveLogs.BYTES_MAX / large.size())
        .forEach(n -> send(start(2 + n, 1), large));

    // when
    send(id, large);

    // then
    assertEquals(large.withoutLines(), logs.find(id));
    logs.cancelled(new UUID(1, 2));
    assertTrue(send(id, large));
    assertEquals(large, logs.find(id));
  }

  @Test
  void shouldAddTheEarlierLinesToAReport() {
    // given
    IntStream.range(0, 30).forEach(n -> send(id, lines(100 * n, 100 * n + 100)));

    // when
    ReportBatch current = logs.addTo(report(lines(2900, 3100)));

    // then
    assertEquals(report(lines(0, 3100)), current);
  }

  @Test
  void shouldKeepTheEndOfAnEndlessLog() {
    // when
    IntStream.range(0, 100).forEach(n -> send(id, lines(500 * n, 500 * n + 500)));

    // then
    LogLines kept = logs.find(id);
    assertEquals(LogLines.LONG_BYTES_MAX, kept.size(), 32);
    assertEquals("line " + kept.dropped(), kept.lines().getFirst().text());
    assertEquals(lines(49_990, 50_000), kept.after(49_990));
  }

  @Test
  void shouldShortenLongLogsBeforeItsMemoryIsFull() {
    // given
    LogLines large = lines(0, 15_000);
    IntStream.range(0, 100).forEach(n -> send(start(2 + n, 1), large));

    // when
    send(id, large);

    // then
    assertEquals(large.shortened(), logs.find(id));
  }

  private ReportBatch report(LogLines log) {
    Command failed = new Command.FailTask(id.task(), 1, "busy", "no", true).withLog(log);
    return new ReportBatch(0, "w", "w/1", List.of(failed), "");
  }

  private boolean send(AttemptId attempt, LogLines lines) {
    return logs.add(new LiveLogBatch(0, "w/1", Map.of(attempt, lines)));
  }

  private static LogLines lines(int from, int to) {
    LogLines.Builder lines = new LogLines.Builder().extended().dropped(from);
    IntStream.range(from, to).forEach(n -> lines.add(n, TaskLog.Level.INFO, "line " + n));
    return lines.build();
  }

  private AttemptId start(long task, int attempt) {
    UUID uuid = new UUID(1, task);
    logs.started(
        new Assignment(
            0,
            uuid,
            uuid,
            "s",
            "t",
            attempt,
            "w",
            "w/1",
            0,
            "",
            new byte[0],
            false,
            false,
            null,
            TaskReferences.NONE,
            null,
            false));
    return new AttemptId(uuid, attempt);
  }
}
