package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.grpc.v1.Reports;
import io.distric.protocol.ReportBatch;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how reports say how far a request got. */
final class DeliveryMessagesTest {
  private static final Command.FailTask FAILED =
      new Command.FailTask(new UUID(1, 1), 1, "io_error", "closed", true);

  @ParameterizedTest
  @EnumSource(Delivery.class)
  void shouldCarryTheDelivery(Delivery delivery) {
    // given
    Command report = FAILED.withDelivery(delivery);

    // then
    assertEquals(List.of(report), WorkerMessages.decode(encode(report), "w/1").reports());
  }

  @Test
  void shouldIgnoreTheDeliveryOfANewerWorker() {
    // given
    Reports.Builder batch = encode(FAILED).toBuilder();
    batch.getReportsBuilder(0).getFailedBuilder().setDeliveryValue(99);

    // then
    assertEquals(List.of(FAILED), WorkerMessages.decode(batch.build(), "w/1").reports());
  }

  private static Reports encode(Command report) {
    return WorkerMessages.encode(1, new ReportBatch(0, "w", "w/1", List.of(report), ""));
  }
}
