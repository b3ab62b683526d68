package io.distric.verticle.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.protocol.ReportBatch;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BrokenReportsTest {

  private static final int STORED = 0;
  private static final int NO_LEADER = 503;
  private static final int LARGE = BrokenReports.SMALL_BYTES + 1;

  private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
  private final List<Command> stored = new ArrayList<>();
  private ToIntFunction<ReportBatch> answer = _ -> STORED;
  private final BrokenReports broken =
      new BrokenReports((_, task) -> timers.add(task), this::send, () -> {});

  @Test
  void shouldSplitABatchUntilItsPartsPass() {
    // given
    ReportBatch batch = batch(30, LARGE);
    answer = part -> part.reports().size() > 4 ? ReportBatch.BROKE_STREAM : STORED;

    // when
    repeat(batch);

    // then
    assertEquals(batch.reports(), stored);
    assertFalse(broken.holdsBack(0));
  }

  @Test
  void shouldFailALargeReportThatBreaksEachStream() {
    // given
    answer =
        part ->
            part.reports().getFirst() instanceof Command.FailTask
                ? STORED
                : ReportBatch.BROKE_STREAM;

    // when
    repeat(batch(1, LARGE));

    // then
    Command.FailTask failed = assertInstanceOf(Command.FailTask.class, stored.getFirst());
    assertEquals("result_too_large", failed.code());
    assertFalse(failed.retryable());
    assertTrue(failed.message().contains("client_max_body_size"), failed.message());
  }

  @ParameterizedTest
  @ValueSource(ints = {ReportBatch.STREAM_BROKEN, NO_LEADER})
  void shouldKeepALargeReportIfEachThirdFailureHasAnotherCause(int cause) {
    // given
    ReportBatch batch = batch(1, LARGE);
    ArrayDeque<Integer> answers = new ArrayDeque<>();
    IntStream.range(0, 30).forEach(n -> answers.add(n % 3 == 0 ? cause : ReportBatch.BROKE_STREAM));
    answer = _ -> answers.isEmpty() ? STORED : answers.remove();

    // when
    repeat(batch);

    // then
    assertEquals(batch.reports(), stored);
  }

  @Test
  void shouldNeverFailASmallReport() {
    // given
    ReportBatch batch = batch(1, BrokenReports.SMALL_BYTES);
    int[] tries = {0};
    answer = _ -> tries[0]++ < 20 ? ReportBatch.BROKE_STREAM : STORED;

    // when
    repeat(batch);

    // then
    assertEquals(batch.reports(), stored);
  }

  @ParameterizedTest
  @ValueSource(ints = {ReportBatch.STREAM_BROKEN, NO_LEADER})
  void shouldSendOtherReportsWhileOneDoesNotPass(int cause) {
    // given
    ReportBatch batch = batch(2, LARGE);
    answer =
        part ->
            stored.isEmpty() && part.reports().contains(batch.reports().getFirst())
                ? cause
                : STORED;

    // when
    repeat(batch);

    // then
    assertEquals(batch.reports().reversed(), stored);
  }

  @Test
  void shouldNotSplitAPartWhosePartitionHasNoLeader() {
    // given
    List<Integer> sizes = new ArrayList<>();
    answer =
        part -> {
          sizes.add(part.reports().size());
          return sizes.size() < 20 ? NO_LEADER : STORED;
        };

    // when
    repeat(batch(16, 1));

    // then
    assertEquals(List.of(8), sizes.stream().distinct().toList());
    assertEquals(16, stored.size());
  }

  @Test
  void shouldHoldBackOnlyItsOwnPartitionWhileAPartHasNoLeader() {
    // given
    answer = _ -> NO_LEADER;
    broken.add(batch(1, 1));
    assertTrue(broken.holdsBack(1));

    // when: the part fails, and enters the queue again
    timers.remove().run();
    timers.remove().run();

    // then
    assertTrue(broken.holdsBack(0));
    assertFalse(broken.holdsBack(1));
  }

  private void repeat(ReportBatch batch) {
    broken.add(batch);
    for (int i = 0; i < 1000 && !timers.isEmpty(); i++) {
      timers.remove().run();
    }
  }

  private Future<?> send(ReportBatch batch) {
    int code = answer.applyAsInt(batch);
    if (code != STORED) {
      return Future.failedFuture(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, ""));
    }
    stored.addAll(batch.reports());
    return Future.succeededFuture();
  }

  private static ReportBatch batch(int reports, int bytes) {
    List<Command> all =
        IntStream.range(0, reports)
            .<Command>mapToObj(n -> new Command.CompleteTask(new UUID(1, n), 1, new byte[bytes]))
            .toList();
    return new ReportBatch(0, "w", "w/1", all, "");
  }
}
