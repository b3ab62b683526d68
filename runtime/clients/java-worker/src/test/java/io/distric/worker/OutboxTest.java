package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.Acknowledgement;
import io.distric.grpc.v1.Failure;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the delivery of reports over streams that break. */
final class OutboxTest {

  private static final int MIB = 1 << 20;
  private static final long TICK_NANOS = Duration.ofMillis(100).toNanos();
  private static final int TICKS_MAX = 3000;
  private static final Set<Integer> PARTITIONS = Set.of(0, 1, 2);

  private long now;
  private final Outbox outbox = new Outbox(() -> now);
  private final List<Report> stored = new ArrayList<>();
  private StreamUsage stream = new StreamUsage("a:1", 0);

  @ParameterizedTest
  @ValueSource(ints = {40_000, 100_000, 600_000, MIB - 100})
  void shouldDeliverAllResultsThroughAProxyWithALimit(int bytes) {
    // given
    for (int i = 0; i < 90; i++) {
      add(i % PARTITIONS.size(), bytes);
    }

    // when
    deliver(MIB);

    // then: the streams are well used
    assertEquals(90, stored.size());
    assertTrue(stored.stream().allMatch(Report::hasCompleted));
    assertTrue(stream.number() <= 5 + 3L * 90 * bytes / MIB, "streams: " + stream.number());
  }

  @Test
  void shouldSendPartsOneAtATimeAndThenReturnToFullSpeed() {
    // given
    for (int i = 0; i < 4; i++) {
      add(0, 1000);
    }
    assertEquals(List.of(4), sizes(flush()));
    replaceStream(Status.UNAVAILABLE, "a:1", 1);
    add(1, 1000);
    add(2, 1000);

    // when
    List<Reports> first = flush();

    // then
    assertEquals(List.of(2), sizes(first));
    assertEquals(List.of(), flush());
    assertTrue(outbox.hasSuspects(PARTITIONS));
    acknowledge(first, true);
    acknowledge(flush(), true);
    assertFalse(outbox.hasSuspects(PARTITIONS));
    assertEquals(List.of(1, 1), sizes(flush()));
  }

  @Test
  void shouldNotLetARefusedPartDelayOtherPartitions() {
    // given
    add(0, 1000);
    assertEquals(1, flush().size());
    replaceStream(Status.UNAVAILABLE, "a:1", 1);
    add(1, 1000);

    // when
    acknowledge(flush(), false);

    // then
    assertEquals(List.of(1), flush().stream().map(Reports::getPartition).toList());
  }

  @Test
  void shouldFailOnlyTheReportsThatCannotPass() {
    // given
    for (int i = 0; i < 6; i++) {
      add(0, 2 * MIB);
    }
    add(0, 1000);

    // when
    deliver(MIB);

    // then: the small report has waited for only one of the others
    assertEquals(7, stored.size());
    assertEquals(1, stored.subList(0, 2).stream().filter(Report::hasCompleted).count());
    Failure failure = stored.getLast().getFailed();
    assertEquals("result_too_large", failure.getCode());
    assertFalse(failure.getRetryable());
    assertTrue(
        failure.getMessage().matches(".* 20971\\d\\d bytes .*client_max_body_size 0.*"),
        failure::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"connection", "leader", "reset"})
  void shouldDeliverSmallReportsWhileALargeOneBreaksEachStream(String fault) {
    // given
    add(0, 2 * MIB);

    // when
    for (int i = 0; i < 100; i++) {
      List<Reports> sent = flush();
      if (stream.bytes() > MIB) {
        replaceStream(
            fault.equals("connection") ? Status.UNAVAILABLE : Status.INTERNAL,
            fault.equals("leader") ? "a:" + stream.number() % 2 : "a:1",
            1);
      } else {
        acknowledge(sent, true);
      }
      add(0, 100);
    }

    // then
    assertTrue(stored.size() > 90, "stored: " + stored.size());
    assertEquals(fault.equals("reset"), stored.stream().anyMatch(Report::hasFailed));
  }

  @ParameterizedTest
  @ValueSource(strings = {"connection", "leader", "restart", "small"})
  void shouldKeepAResultThatMeetsOtherFaults(String fault) {
    // given
    add(0, fault.equals("small") ? 60_000 : MIB);

    // when: each stream breaks as soon as the report is sent
    for (int i = 0; i < TICKS_MAX; i++) {
      if (!flush().isEmpty()) {
        replaceStream(
            fault.equals("connection") ? Status.UNAVAILABLE : Status.INTERNAL,
            fault.equals("leader") ? "a:" + stream.number() % 2 : "a:1",
            fault.equals("restart") ? 2 : 1);
      }
    }

    // then
    deliver(Integer.MAX_VALUE);
    assertTrue(stored.getFirst().hasCompleted());
  }

  @Test
  void shouldKeepAResultIfStreamsAreResetAtAFixedAge() {
    // given
    add(0, MIB);

    // when
    for (int ticks = 1; ticks < 80; ticks++) {
      for (int i = 0; i < 10 * ticks; i++) {
        var _ = flush();
        if (i % ticks == ticks - 1) {
          replaceStream(Status.INTERNAL, "a:1", i == 10 * ticks - 1 ? 2 : 1);
        }
      }
    }

    // then
    deliver(Integer.MAX_VALUE);
    assertTrue(stored.getFirst().hasCompleted());
  }

  private void add(int partition, int bytes) {
    outbox.add(
        partition,
        Report.newBuilder()
            .setTask(ByteString.copyFrom(new byte[16]))
            .setCompleted(ByteString.copyFrom(new byte[bytes]))
            .build());
  }

  /** Acts as a proxy that resets a stream at a size, before the acknowledgements have arrived. */
  private void deliver(int streamBytesMax) {
    for (int i = 0; i < TICKS_MAX && !outbox.isEmpty(); i++) {
      List<Reports> sent = flush();
      if (stream.bytes() > streamBytesMax) {
        replaceStream(Status.INTERNAL, stream.address(), 1);
      } else {
        acknowledge(sent, true);
      }
    }
    assertTrue(outbox.isEmpty());
  }

  private List<Reports> flush() {
    now += TICK_NANOS;
    List<Reports> sent = new ArrayList<>();
    outbox.flush(
        PARTITIONS,
        stream,
        message -> {
          stream.sent(message);
          sent.add(message.getReports());
        });
    return sent;
  }

  private void acknowledge(List<Reports> sent, boolean isStored) {
    for (Reports message : sent) {
      stored.addAll(
          outbox.acknowledged(
              Acknowledgement.newBuilder().setId(message.getId()).setStored(isStored).build()));
    }
  }

  private void replaceStream(Status status, String address, int tries) {
    stream.end(status, now);
    stream = new StreamUsage(address, stream.number() + tries);
    stream.welcomed(now);
  }

  private static List<Integer> sizes(List<Reports> sent) {
    return sent.stream().map(Reports::getReportsCount).toList();
  }
}
