package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.AwaitedEnd;
import io.distric.grpc.v1.LogLine;
import io.distric.grpc.v1.Report;
import io.distric.worker.spi.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how the ends of attempts are confirmed. The thread of the test is the loop. */
@Timeout(60)
final class AttemptsTest {

  private static final ByteString TASK = ByteString.copyFrom(new byte[16]);

  /** The code of an attempt. It ignores interrupts. */
  private record Code(Context context, CompletableFuture<String> end) {}

  private final BlockingQueue<Code> started = new LinkedBlockingQueue<>();
  private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
  private final List<Report> reports = new ArrayList<>();
  private final Settings settings =
      new Settings(List.of(), "w", null, 4, Map.of(), "", Duration.ZERO, false, null, Host.NONE);
  private final Slots slots =
      new Slots(
          settings,
          Map.of(
              "a.b",
              new Offer<>(new InputType<>(JsonMap.class), TaskOptions.NONE, this::hang, true)));
  private final Attempts attempts =
      new Attempts(settings, slots, loop::add, (_, report) -> reports.add(report));

  @AfterEach
  void close() {
    attempts.close();
  }

  @Test
  void shouldConfirmAnEndOnlyWhenTheCodeHasReturned() throws InterruptedException {
    // given
    Code code = start(1);
    ask(1);
    ask(1);
    assertTrue(code.context().isCancelled());
    assertEquals(List.of(), outcomes());

    // when
    finish(code);

    // then
    assertEquals(List.of("1 ended"), outcomes());
    assertFalse(reports.getFirst().hasLog());
  }

  @Test
  void shouldAnswerAgainOnlyAfterTheAnswerIsStored() {
    // given
    ask(1);
    ask(1);
    assertEquals(List.of("1 ended"), outcomes());
    attempts.stored(reports.getFirst());
    assertFalse(attempts.isAwaited());

    // when
    ask(1);

    // then
    assertEquals(List.of("1 ended", "1 ended"), outcomes());
  }

  @Test
  void shouldIgnoreTheAssignmentOfAConfirmedAttempt() {
    // given
    ask(1);
    assign(1);
    attempts.stored(reports.getFirst());

    // when
    assign(1);

    // then
    assertEquals(List.of(), attempts.running());
  }

  @Test
  void shouldRememberAHangingAttemptBesideTheNextOne() throws InterruptedException {
    // given
    Code first = start(1);
    Code second = start(2);
    attempts.check(0);

    // when
    ask(1);

    // then
    assertEquals(List.of(), outcomes());
    assertFalse(second.context().isCancelled());
    finish(first);
    finish(second);
    assertEquals(List.of("1 ended", "2 completed"), outcomes());
  }

  @Test
  void shouldConfirmNoEndUnasked() throws InterruptedException {
    // given
    Code code = start(1);
    attempts.giveBack(_ -> true, "the worker stops");

    // when
    finish(code);

    // then
    assertEquals(List.of("1 released"), outcomes());
  }

  @Test
  void shouldSendTheLinesThatFollowTheLastReport() throws InterruptedException {
    // given
    Code code = start(1);
    code.context().log().info("early");
    attempts.giveBack(_ -> true, "the worker has no leader");
    code.context().log().info("late");
    finish(code);
    attempts.check(0);

    // when
    ask(1);

    // then
    assertEquals(List.of("1 released", "1 ended"), outcomes());
    assertEquals(
        List.of("early", "late"),
        reports.getLast().getLog().getLinesList().stream().map(LogLine::getText).toList());
  }

  @Test
  void shouldNotSendTheSameLogTwice() throws InterruptedException {
    // given
    Code code = start(1);
    code.context().log().info("early");
    ask(1);

    // when
    finish(code);

    // then
    assertEquals(List.of("1 failed", "1 ended"), outcomes());
    assertEquals(List.of(true, false), reports.stream().map(Report::hasLog).toList());
  }

  private Object hang(JsonMap input, Context context) {
    Code code = new Code(context, new CompletableFuture<>());
    started.add(code);
    return code.end().join();
  }

  private Code start(int attempt) throws InterruptedException {
    assign(attempt);
    return started.take();
  }

  private void finish(Code code) throws InterruptedException {
    code.end().complete("done");
    loop.take().run();
  }

  private void assign(int attempt) {
    Assignment.Builder assignment =
        Assignment.newBuilder()
            .setTask(TASK)
            .setAttempt(attempt)
            .setType("a.b")
            .setMillisLeft(600_000)
            .setInput(ByteString.copyFromUtf8("{}"));
    attempts.apply(Assignments.newBuilder().addStart(assignment).build(), 1000);
  }

  private void ask(int attempt) {
    AwaitedEnd.Builder awaited = AwaitedEnd.newBuilder().setTask(TASK).setAttempt(attempt);
    attempts.apply(Assignments.newBuilder().addAwaited(awaited).build(), 1000);
  }

  private List<String> outcomes() {
    return reports.stream()
        .map(it -> it.getAttempt() + " " + it.getOutcomeCase().name().toLowerCase(Locale.ROOT))
        .toList();
  }
}
