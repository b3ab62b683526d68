package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.grpc.v1.Released;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import java.util.Collections;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ReleaseMessagesTest {

  @ParameterizedTest
  @EnumSource(AttemptProgress.class)
  void shouldKeepTheProgressWhateverTheReason(AttemptProgress progress) {
    assertEquals(
        progress, ReleaseMessages.decode(ReleaseMessages.encode(progress, "no free slot"), true));
  }

  @ParameterizedTest
  @CsvSource({
    "no free slot for a, 1, REFUSED",
    "no free slot for a, 2, UNKNOWN",
    "the worker stops, 1, UNKNOWN",
    "'', 1, UNKNOWN"
  })
  void shouldAssumeAnEffectWithoutAProgressUnlessTheOnlyReasonIsARefusal(
      String reason, int count, AttemptProgress expected) {
    // given
    UUID task = new UUID(1, 1);
    Report report =
        Report.newBuilder()
            .setTask(WorkerMessages.encode(task))
            .setAttempt(1)
            .setReleased(Released.newBuilder().setReason(reason))
            .build();
    Reports batch = Reports.newBuilder().addAllReports(Collections.nCopies(count, report)).build();

    // then
    assertEquals(
        new Command.ReleaseTask(task, 1, expected),
        WorkerMessages.decode(batch, "w/1").reports().getFirst());
  }
}
