package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.LiveLog;
import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import io.distric.worker.LogFeed.Audience;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LogFeedTest {

  private static final int PLENTY = 1 << 20;

  private final LogFeed feed = new LogFeed();
  private final Attempt first = new Attempt(0, Assignment.newBuilder().setAttempt(1).build());
  private final Attempt second = new Attempt(0, Assignment.newBuilder().setAttempt(2).build());
  private final Audience leader = new Audience(new StreamUsage("a:1", 0), 0);

  @Test
  void shouldSendEachLineOnceAndMasked() {
    // given
    first.log().hide(new Mask(List.of("tangerine")));
    first.log().info("one");
    assertEquals(List.of("1: 0 [one]"), texts(leader, PLENTY));
    first.log().info("two tangerine");

    // when
    List<String> news = texts(leader, PLENTY);

    // then
    assertEquals(List.of("1: 1 [two ***]"), news);
    assertEquals(List.of(), texts(leader, PLENTY));
    assertEquals(2, first.released("").getLog().getLinesCount());
  }

  @Test
  void shouldSendAllLinesToANewLeaderAndOnANewStream() {
    // given
    first.log().info("one");
    assertEquals(List.of("1: 0 [one]"), texts(leader, PLENTY));

    // when
    List<String> elected = texts(new Audience(leader.stream(), 1), PLENTY);
    List<String> reopened = texts(new Audience(new StreamUsage("a:1", 1), 1), PLENTY);

    // then
    assertEquals(List.of("1: 0 [one]"), elected);
    assertEquals(elected, reopened);
  }

  @Test
  void shouldCountTheLinesThatDidNotFit() {
    // given
    first.log().info("one");
    assertEquals(1, next(leader, PLENTY).size());
    for (int i = 1; i < 5000; i++) {
      first.log().info("line " + i);
    }

    // when
    Log log = next(leader, PLENTY).getFirst().getLog();

    // then
    assertTrue(log.getDropped() > 1);
    assertEquals("line " + log.getDropped(), log.getLines(0).getText());
    assertEquals(5000, log.getDropped() + log.getLinesCount());
  }

  @Test
  void shouldLetAttemptsTakeTurnsAtTheLimit() {
    // given
    first.log().info("one");
    second.log().info("other");
    assertEquals(List.of("1: 0 [one]"), texts(leader, 1));
    first.log().info("two");

    // when
    List<String> news = texts(leader, 1);

    // then
    assertEquals(List.of("2: 0 [other]"), news);
    assertEquals(List.of("1: 1 [two]"), texts(leader, 1));
  }

  private List<String> texts(Audience audience, int bytesMax) {
    return next(audience, bytesMax).stream()
        .map(
            it ->
                "%d: %d %s"
                    .formatted(
                        it.getAttempt(),
                        it.getLog().getDropped(),
                        it.getLog().getLinesList().stream().map(LogLine::getText).toList()))
        .toList();
  }

  private List<LiveLog> next(Audience audience, int bytesMax) {
    return feed.next(List.of(first, second), Map.of(0, audience), bytesMax).stream()
        .flatMap(message -> message.getAttemptsList().stream())
        .toList();
  }
}
