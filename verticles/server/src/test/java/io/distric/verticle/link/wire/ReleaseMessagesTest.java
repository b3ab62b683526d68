package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command.ReleaseTask.Progress;
import io.distric.grpc.v1.Released;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ReleaseMessagesTest {

  @ParameterizedTest
  @EnumSource(Progress.class)
  void shouldKeepTheProgressWhateverTheReason(Progress progress) {
    assertEquals(
        progress, ReleaseMessages.decode(ReleaseMessages.encode(progress, "no free slot")));
  }

  @ParameterizedTest
  @CsvSource({"no free slot for a, REFUSED", "the worker stops, BEGUN", "'', BEGUN"})
  void shouldAssumeAnEffectUnlessAnOlderWorkerNamesARefusal(String reason, Progress expected) {
    assertEquals(expected, ReleaseMessages.decode(Released.newBuilder().setReason(reason).build()));
  }
}
