package io.distric.verticle.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Revocations;
import io.distric.command.Command.SetValue;
import io.distric.protocol.WorkerHello;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RosterTest {

  private static final long SECOND = 1_000_000_000L;

  private final ConnectedWorkers connected = new ConnectedWorkers(Duration.ofSeconds(10));
  private final SortedMap<String, byte[]> values = new TreeMap<>(Map.of("zone", new byte[0]));

  private void hello(String name, String host, int slots, long second) {
    connected.hello(
        new WorkerHello(
            name,
            name + "/1",
            "",
            List.of(),
            slots,
            null,
            Map.of("role", "web"),
            null,
            new WorkerHello.Origin(host, "", 0)),
        second * SECOND);
  }

  /** Stores the roster at a time, and returns each worker with the second of its loss. */
  private String store(long second) {
    Roster stored = Roster.read(values);
    for (SetValue change :
        stored.changesTo(
            stored.update(connected.presences(second * SECOND), true, second * 1000))) {
      values.compute(change.key(), (_, _) -> change.value());
    }
    Map<String, Long> losses = new TreeMap<>();
    Roster.read(values).workers().forEach((name, it) -> losses.put(name, it.lostAt() / 1000));
    return losses.toString();
  }

  @Test
  void shouldKeepTheNameOfAnAgentFromOtherWorkers() {
    values.put("worker/a", new KnownWorker("a", Map.of(), 2000, 7).toBytes());
    hello("a", "a", 1, 3);
    hello("b", "b", 1, 3);

    assertEquals("{a=2, b=0}", store(3));
    assertTrue(Roster.hasAgent(values, "a", Revocations.NONE));
    assertFalse(Roster.hasAgent(values, "b", Revocations.NONE));
    assertFalse(Roster.hasAgent(values, "a", new Revocations(Map.of("a", 7L))));
  }

  @Test
  void shouldRememberALostAgentUntilItIsRevoked() {
    values.put("worker/a", new KnownWorker("a", Map.of(), 2000, 7).toBytes());

    assertEquals("{a=2}", store(Duration.ofDays(30).toSeconds()));

    Roster roster = Roster.read(values);
    assertEquals(roster, roster.without(new Revocations(Map.of("a", 6L))));
    assertEquals(Map.of(), roster.without(new Revocations(Map.of("a", 7L))).workers());
  }

  @Test
  void shouldRememberALostWorkerForADay() {
    List.of("a", "b", "c").forEach(name -> hello(name, name, 1, 1));
    assertEquals("{a=0, b=0, c=0}", store(1));

    connected.disconnected("a/1");
    hello("b", "b", 0, 2);
    connected.disconnected("c/older");

    assertEquals("{a=2, b=2, c=0}", store(2));
    hello("b", "b", 1, 20);
    assertEquals("{a=2, b=0, c=20}", store(20));
    assertEquals("{b=86402, c=20}", store(2 + Roster.ABSENCE_MAX.toSeconds()));
  }

  @Test
  void shouldForgetAnAbsentWorkerIfAnEqualOneIsConnected() {
    // given: the successor is stored before the loss is noticed
    hello("a1", "a", 1, 1);
    hello("a2", "a", 1, 1);
    hello("b1", "b", 1, 1);
    assertEquals("{a1=0, a2=0, b1=0}", store(1));

    // when
    connected.disconnected("a1/1");

    // then
    assertEquals("{a2=0, b1=0}", store(2));
    assertEquals("{a2=30, b1=30}", store(30));
    hello("b2", "b", 1, 40);
    assertEquals("{a2=30, b2=0}", store(40));
  }

  @Test
  void shouldNotTakeWorkersWithoutHostNamesForEqual() {
    hello("a", "", 1, 1);
    hello("b", "", 0, 1);

    assertEquals("{a=0, b=1}", store(1));
  }

  @Test
  void shouldKeepALargeFleetUntilItHasHadTimeToConnect() {
    // given
    SortedMap<String, KnownWorker> stored = new TreeMap<>();
    stored.put("lost", new KnownWorker("", Map.of(), 1));
    for (int i = 0; i <= Roster.ABSENT_MAX; i++) {
      stored.put("w" + i, new KnownWorker("", Map.of(), 0));
    }

    // when
    Roster next = new Roster(stored).update(Map.of(), false, 5000);

    // then
    assertEquals(stored, next.workers());
  }

  @Test
  void shouldExpectOnlyWorkersThatWereConnectedRecently() {
    Roster roster =
        new Roster(
            new TreeMap<>(
                Map.of(
                    "up",
                    new KnownWorker("", Map.of(), 0),
                    "lost",
                    new KnownWorker("", Map.of(), 1))));
    long late = 1 + Roster.EXPECTED_MAX.toMillis();

    assertTrue(roster.expectsOthersThan(Set.of(), late));
    assertTrue(roster.expectsOthersThan(Set.of("up"), late - 1));
    assertFalse(roster.expectsOthersThan(Set.of("up"), late));
  }

  @Test
  void shouldKeepOnlyTheWorkersThatWereLostLast() {
    SortedMap<String, KnownWorker> lost = new TreeMap<>();
    for (int i = 1; i <= Roster.ABSENT_MAX + 1; i++) {
      lost.put("w" + i, new KnownWorker("", Map.of(), i));
    }

    Roster next = new Roster(lost).update(Map.of(), true, 5000);

    lost.remove("w1");
    assertEquals(lost, next.workers());
  }
}
