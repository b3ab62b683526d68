package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.WorkerMessage;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReconnectsTest {

  private final Reconnects reconnects = new Reconnects();
  private long now;

  @ParameterizedTest
  @CsvSource({
    "INTERNAL, 1000000, client_max_body_size 0",
    "INTERNAL, 100, limits the duration",
    "UNAVAILABLE, 1000000, the network is unstable"
  })
  void shouldWarnOnceWithTheProbableCause(Status.Code code, int bytes, String cause) {
    // when
    List<String> warnings = breakStreams(1, code, bytes);

    // then
    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().contains("at a:1"), warnings::toString);
    assertTrue(warnings.getFirst().contains(cause), warnings::toString);
    assertTrue(reconnects.areFrequent(now));
    assertFalse(reconnects.areFrequent(now + TimeUnit.MINUTES.toNanos(2)));
  }

  @Test
  void shouldNotWarnOfRareBreaks() {
    // when
    List<String> warnings = breakStreams(120, Status.Code.INTERNAL, 100);

    // then
    assertEquals(List.of(), warnings);
  }

  private List<String> breakStreams(int pauseSeconds, Status.Code code, int bytes) {
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      now += TimeUnit.SECONDS.toNanos(pauseSeconds);
      StreamUsage stream = new StreamUsage("a:1", i);
      Hello.Builder hello = Hello.newBuilder().setZone("x".repeat(bytes));
      stream.sent(WorkerMessage.newBuilder().setHello(hello).build());
      stream.end(code.toStatus(), now);
      reconnects.broken(stream, "reason").ifPresent(warnings::add);
    }
    return warnings;
  }
}
