package io.distric.catalog.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.Scope;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class UnmatchedMessagesTest {

  @Test
  void shouldAcceptOnlyAThousandMessagesASecond() {
    UnmatchedMessages messages = new UnmatchedMessages(1 << 20, Scope.NODE);

    long accepted = IntStream.range(0, 50_000).filter(i -> messages.accepts(5_000)).count();

    assertEquals(1000, accepted);
    assertTrue(messages.accepts(6_000), "more messages are accepted in the next second");
  }

  @Test
  void shouldAcceptNothingWithoutMemory() {
    assertFalse(new UnmatchedMessages(0, Scope.NODE).accepts(5_000));
  }
}
