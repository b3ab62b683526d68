package io.distric.verticle.refusal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.telemetry.MessageLimit;
import io.distric.verticle.refusal.RefusedMessages.Message;
import io.distric.verticle.refusal.RefusedMessages.Subjects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RefusedMessagesTest {

  private static final MessageLimit FULL = MessageLimit.OPEN_INSTANCES;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final int PLACES = 100;

  private final RefusedMessages refused = new RefusedMessages(PLACES);

  /**
   * The model knows nothing of lines: a message must pass exactly if its partition has room for it,
   * and its sender has no earlier unaccepted message with one of its keys.
   */
  @Test
  void shouldPassExactlyTheMessagesThatOvertakeNothing() {
    for (int seed = 0; seed < 300; seed++) {
      // given
      Model model = new Model(seed);

      // when
      for (int step = 0; step < 400; step++) {
        model.step();
      }

      // then
      model.finish();
    }
  }

  /** Senders that do not wait for replies, and repeat refused messages in any order. */
  private static final class Model {
    private final int seed;
    private final Random random;
    private final RefusedMessages refused = new RefusedMessages(10_000);
    private final List<Sent> unaccepted = new ArrayList<>();
    private boolean full;
    private long now;
    private long repeatedAt;
    private int sent;

    private record Sent(int number, int sender, boolean starts, List<Long> keys) {}

    Model(int seed) {
      this.seed = seed;
      this.random = new Random(seed);
      this.now = random.nextLong();
      this.repeatedAt = now;
    }

    void step() {
      now += random.nextLong(SECOND / 5);
      full ^= random.nextInt(12) == 0;
      if (now - repeatedAt > 3 * SECOND) {
        repeatAll();
      } else if (random.nextInt(4) == 0 && !unaccepted.isEmpty()) {
        send(unaccepted.get(random.nextInt(unaccepted.size())));
      } else {
        List<Long> keys = random.longs(1 + random.nextInt(2), 0, 6).distinct().boxed().toList();
        Sent message = new Sent(++sent, random.nextInt(4), random.nextBoolean(), keys);
        unaccepted.add(message);
        send(message);
      }
    }

    private void repeatAll() {
      repeatedAt = now;
      List.copyOf(unaccepted).forEach(this::send);
    }

    private void send(Sent it) {
      // Two clients have the same numbers of connections.
      Message message =
          new Message(
              "c" + it.sender / 2, it.sender % 2, it.number, new Subjects(it.keys, it.keys));
      if (full && it.starts) {
        refused.refuse(message, FULL, now);
        return;
      }
      boolean overtakes =
          unaccepted.stream()
              .anyMatch(
                  other ->
                      other.sender == it.sender
                          && other.number < it.number
                          && !Collections.disjoint(other.keys, it.keys));
      boolean held = refused.hasAnyOf(message.client(), now) && refused.pass(message, now) != null;
      assertEquals(overtakes, held, () -> "seed " + seed + ": " + it + " with " + unaccepted);
      if (!held) {
        unaccepted.remove(it);
      }
    }

    void finish() {
      full = false;
      repeatAll();
      assertEquals(List.of(), unaccepted, () -> "seed " + seed);
      assertEquals(0, refused.places(), () -> "seed " + seed);
    }
  }

  @Test
  void shouldForgetAStartThatNobodyRepeatsAlthoughLaterMessagesKeepArriving() {
    // given
    refused.refuse(message("a", 1, 0, 7), FULL, 0);

    // when
    List<Long> held =
        LongStream.rangeClosed(1, 20)
            .filter(second -> refused.pass(message("a", 1, second, 7), second * SECOND) != null)
            .boxed()
            .toList();

    // then
    assertEquals(LongStream.range(1, 15).boxed().toList(), held);
    assertFalse(refused.hasAnyOf("a", 21 * SECOND));
  }

  @Test
  void shouldLimitItsMemoryAtTheCostOfTheClientThatFloods() {
    // given
    refused.refuse(message("quiet", 1, 0, 7), FULL, 0);

    // when
    for (int key = 0; key < 10_000; key++) {
      refused.refuse(message("flood", 1, key, key), FULL, 0);
      assertTrue(refused.places() <= PLACES);
    }

    // then
    assertEquals(FULL, refused.pass(message("quiet", 1, 1, 7), 2 * SECOND));
    assertNull(refused.pass(message("quiet", 1, 2, 8), 2 * SECOND));
    assertNull(refused.pass(message("flood", 1, -1, 7), 2 * SECOND));
  }

  @Test
  void shouldHoldTheMessagesInFlightBehindAStartThatHasLostItsPlace() {
    // when
    for (int key = 0; key <= PLACES; key++) {
      refused.refuse(message("a", 1, key, key), FULL, 0);
    }

    // then
    assertEquals(FULL, refused.pass(message("a", 1, -1, 0), SECOND / 2));
    assertNull(refused.pass(message("a", 2, -1, 0), SECOND / 2));
  }

  private static Message message(String client, int connection, long body, long key) {
    return new Message(client, connection, body, new Subjects(List.of(key), List.of(key)));
  }
}
