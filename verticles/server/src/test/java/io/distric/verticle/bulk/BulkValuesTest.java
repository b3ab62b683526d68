package io.distric.verticle.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.state.views.DeadLetter;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values that a stored bulk action keeps. */
final class BulkValuesTest {

  private static final String SIGNAL =
      """
      {"action":"signal","name":"go","payload":%s,"filter":{"label":"%s"}}\
      """;

  @Test
  void shouldKeepOnlyAHashOfThePayloadAfterTheEnd() {
    // when
    String ended = BulkValues.ended("a", SIGNAL.formatted("{\"street\":1}", "customer:c-7"));

    // then
    assertFalse(ended.contains("street"), ended);
    assertTrue(BulkBody.parse(ended).filterJson().contains("c-7"), ended);
    assertEquals(ended, BulkValues.ended("a", ended));
    assertNotEquals(
        ended, BulkValues.ended("a", SIGNAL.formatted("{\"street\":2}", "customer:c-7")));
  }

  @Test
  void shouldCompleteAnErasureThatHasReplacedOnlyTheFilter() {
    assertEquals(
        SIGNAL.formatted("\"erased:value\"", "erased:value"),
        BulkValues.ended("a", SIGNAL.formatted("{\"street\":1}", "erased:value")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldStoreTheFirstInstancesWithThePosition(boolean oldestFirst) {
    // given
    UUID one = new UUID(1, 1);
    UUID two = new UUID(2, 2);
    BulkProgress progress = new BulkProgress(new UUID(3, 3));
    progress.counted(
        2,
        new BulkPosition(
            progress.reached().before(), oldestFirst ? DeadLetter.Creation.START : null));
    progress.matched(List.of(one));

    progress.matched(List.of(two));

    // when
    BulkProgress read = BulkProgress.read(progress.toBytes());

    // then
    assertEquals(progress.reached(), read.reached());
    assertEquals(List.of(one, two), read.first());
  }
}
