package io.distric.facts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireWriter;
import io.distric.command.FieldChanges;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowPeriod;
import io.distric.dsl.window.WindowShape;
import io.distric.facts.WindowedMessage.Origin;
import io.distric.qa.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FactsMachineTest {

  private static final long HOUR = 3_600_000;
  private static final long NOW = 500_000 * HOUR;
  private static final byte[] SECRET = {1, 2, 3};
  private static final FactsLimits LIMITS =
      new FactsLimits(20_000, 20_000, 2000, 0, 24 * HOUR, 48 * HOUR, 20_000);
  private static final WindowCodec CARDS = window(1);
  private static final WindowCodec USERS = window(2);

  private final FactsMachine machine = new FactsMachine();
  private long index;

  @BeforeEach
  void setLimits() {
    apply(maintain(NOW, 1, 1L, 2L));
  }

  @Test
  void shouldCountARepeatedMessageOnceAndGiveItTheSameValues() {
    // given
    WindowValues first = count(message("shop", "a", 7, CARDS, "x"));
    count(message("shop", "b", 8, CARDS, "x"));

    // when
    WindowValues repeated = count(message("shop", "a", 7, CARDS, "x"));

    // then
    assertEquals(List.of(1L, first.sequence()), List.of(number(repeated), repeated.sequence()));
    assertTrue(count(message("shop", "a", 9, CARDS, "x")).conflict());
    assertEquals(3, number(count(message("other", "a", 9, CARDS, "x"))));
  }

  @Test
  void shouldKeepAKeyForLateMessagesAndRepeatTheTimeOfTheFirstCopy() throws IOException {
    // given: the key has left its window two hours before the second message is received
    WindowCodec window =
        new WindowCodec(
            new WindowShape(1, "w1", HOUR, List.of(), 6 * HOUR, true, true),
            new WindowPeriod.Sliding(HOUR),
            List.of(),
            List.of("count_before", "now"));
    WindowAccess access = access(window, "x");
    long later = NOW + 3 * HOUR;
    count(new WindowedMessage("shop", "a", Origin.SENT, 7, NOW, NOW, List.of(access)));
    machine.restore(index, new ByteArrayInputStream(snapshot(machine)));
    apply(maintain(later, 1, 1L));

    // when
    List<String> seen = new ArrayList<>();
    for (WindowAccess copy : List.of(access.at(NOW + 1000), access)) {
      WindowValues values =
          count(new WindowedMessage("shop", "b", Origin.SENT, 7, later, later, List.of(copy)));
      seen.add(Json.text(window.values(values.results().getFirst())));
    }

    // then
    String expected = "{\"count\":2,\"count_before\":1,\"now\":\"2027-01-15T08:00:01Z\"}";
    assertEquals(List.of(expected, expected), seen);
  }

  @Test
  void shouldNotCountAMessageThatAPartitionHasAcceptedOrThatIsOnlyPreviewed() {
    // given
    WindowedMessage accepted =
        new WindowedMessage("shop", "a", Origin.ACCEPTED, 7, NOW, NOW, List.of(access(CARDS, "x")));

    // when
    List<Long> seen =
        List.of(
            number(count(accepted)), number(machine.preview(message("shop", "b", 1, CARDS, "x"))));

    // then
    assertEquals(List.of(1L, 1L), seen);
    assertEquals(0, machine.gauges().keys());
  }

  @Test
  void shouldRecognizeAGeneratedIdWhenTheMessageIsEvaluatedAgain() {
    // given
    count(
        new WindowedMessage(
            "shop", "g", Origin.GENERATED, 0, NOW, NOW, List.of(access(CARDS, "x"))));

    // when
    WindowValues again = count(message("shop", "g", 7, CARDS, "x"));

    // then
    assertEquals(1, number(again));
  }

  @Test
  void shouldHideGeneratedIdsFromClientsFromLevel7() {
    // given
    maintainAt(7, NOW, NOW);
    WindowedMessage generated =
        new WindowedMessage(
            "shop", "g", Origin.GENERATED, 0, NOW, NOW, List.of(access(CARDS, "x")));
    count(generated);
    count(message("shop", "a", 7, CARDS, "y"));

    // when
    WindowValues sent = count(message("shop", "g", 7, CARDS, "y"));

    // then
    assertEquals(List.of(2L, 1L), List.of(number(sent), number(count(generated))));
  }

  @ParameterizedTest
  @CsvSource({"6, 1, 1", "7, 3, 4"})
  void shouldContinueACountAfterAClockThatWasAhead(int level, long next, long afterNext)
      throws IOException {
    // given
    maintainAt(level, NOW, NOW);
    List.of("a", "b").forEach(id -> countAt(id, "x", NOW));
    maintainAt(level, NOW, NOW + 24 * HOUR);
    assertEquals(1, countAt("ahead", "x", NOW + 24 * HOUR));
    assertEquals(1, countAt("further", "x", NOW + 26 * HOUR));
    machine.restore(index, new ByteArrayInputStream(snapshot(machine)));

    // when
    List<Long> counts = List.of(countAt("c", "x", NOW + 10_000), countAt("d", "x", NOW + 11_000));

    // then
    assertEquals(List.of(next, afterNext), counts);
  }

  @Test
  void shouldKeepACountWhileAClockIsBehind() {
    // given
    maintainAt(7, NOW, NOW);
    countAt("a", "x", NOW);

    // when
    maintainAt(7, NOW, NOW - 24 * HOUR);
    countAt("behind", "x", NOW - 24 * HOUR);

    // then
    assertEquals(List.of(1L, 2L), List.of(countAt("a", "x", NOW), countAt("b", "x", NOW)));
  }

  @ParameterizedTest
  @CsvSource({"6, 2, true", "7, 1, false"})
  void shouldFreeDataBehindThatOfAClockThatWasAhead(int level, long keys, boolean stays) {
    // given
    long ahead = NOW + 1000 * HOUR;
    WireWriter wrong = new WireWriter(64);
    kept(1, "ahead").write(wrong);
    countAt("ahead", "x", ahead);
    apply(new FactsCommand.Keep(1, ahead, wrong.toByteArray()));
    long idBytes = machine.gauges().idBytes();
    countAt("a", "y", NOW);
    apply(keep(2, kept(2, "a")));

    // when
    maintainAt(level, NOW + 49 * HOUR, NOW + 49 * HOUR);

    // then
    assertEquals(keys, machine.gauges().keys());
    assertEquals(stays, machine.gauges().idBytes() > idBytes);
    assertEquals(stays, machine.kept().find("a", "shop", _ -> true).isPresent());
  }

  @Test
  void shouldForgetTheIdsOfTheBusiestClientFirst() {
    // given
    count(message("quiet", "a", 7, CARDS, "x"));

    // when
    for (int i = 0; i < 500; i++) {
      count(message("busy", "m" + i, 7, CARDS, "y"));
    }

    // then
    assertTrue(machine.gauges().idBytes() <= LIMITS.idBytes());
    assertTrue(machine.gauges().droppedIds() > 0);
    assertEquals(1, number(count(message("quiet", "a", 7, CARDS, "x"))));
    assertEquals(500, number(count(message("busy", "m499", 7, CARDS, "y"))));
    assertEquals(501, number(count(message("busy", "m0", 7, CARDS, "y"))));
  }

  @Test
  void shouldDropARemovedWindowOnlyIfTheLeaderHasTheNewestCatalog() {
    // given
    apply(
        new FactsCommand.Count(
            3, List.of(message("shop", "a", 7, CARDS, "x"), message("shop", "b", 7, USERS, "x"))));

    // when
    apply(maintain(NOW, 2, 1L));
    long withOldCatalog = machine.gauges().keys();
    apply(maintain(NOW, 4, 1L));

    // then
    assertEquals(List.of(2L, 1L), List.of(withOldCatalog, machine.gauges().keys()));
    assertEquals(2, number(count(message("shop", "c", 7, CARDS, "x"))));
  }

  @Test
  void shouldFreeEverythingAfterItsTimeAndKeepTheFirstSecret() {
    // given
    count(message("shop", "a", 7, CARDS, "x"));
    apply(keep(1, kept(1, "a")));

    // when
    apply(new FactsCommand.Maintain(NOW + 49 * HOUR, new byte[] {9}, LIMITS, 1, List.of(1L)));

    // then
    FactsGauges state = machine.gauges();
    assertEquals(
        List.of(0L, 0L, 0L, 0L),
        List.of(state.keys(), state.idBytes(), state.keptBytes(), state.evictedKeys()));
    assertEquals(NOW, machine.kept().droppedUntil());
    assertArrayEquals(SECRET, machine.secret());
  }

  @Test
  void shouldKeepTheMessagesOfARepeatedCommandOnce() {
    // given
    List.of("a", "b", "c").forEach(id -> count(message("shop", id, 7, CARDS, "x")));
    FactsCommand late = keep(2, kept(1, "a"), kept(0, "reply"), kept(3, "c"));

    // when
    List.of(keep(1, kept(2, "b"), kept(3, "c")), late, late).forEach(this::apply);

    // then
    KeptMessages kept = machine.kept();
    assertEquals(List.of("b", "c", "a", "reply", "c"), DecisionRig.ids(kept));
    assertEquals(2, kept.find("b", "shop", _ -> true).orElseThrow().sequence());
    assertFalse(kept.find("b", "other", _ -> true).isPresent());
  }

  @Test
  void shouldContinueFromASnapshotAsFromTheWholeLog() throws IOException {
    // given
    Random random = new Random(Seed.get());
    FactsMachine restored = new FactsMachine();

    // when
    for (int i = 0; i < 3000; i++) {
      if (i % 500 == 0) {
        restored.restore(index, new ByteArrayInputStream(snapshot(machine)));
      }
      FactsCommand command = randomCommand(random, i);
      apply(command);
      restored.apply(
          index, ByteBuffer.wrap(FactsCodec.encode(List.of(command), new WireWriter(1024))));
      assertEquals(machine.gauges(), restored.gauges());
    }

    // then
    assertArrayEquals(snapshot(machine), snapshot(restored));
    assertTrue(machine.gauges().evictedKeys() > 0);
    assertTrue(machine.gauges().windowBytes() <= LIMITS.windowBytes());
    assertTrue(machine.gauges().keptBytes() <= LIMITS.keptBytes());
  }

  @Test
  void shouldRefuseDataOfANewerRelease() {
    assertThrows(
        DamagedBytesException.class, () -> machine.apply(9, ByteBuffer.wrap(new byte[] {1, 99})));
    assertThrows(
        IOException.class, () -> machine.restore(9, new ByteArrayInputStream(new byte[] {99})));
  }

  private static FactsCommand randomCommand(Random random, int i) {
    if (random.nextInt(10) == 0) {
      return random.nextBoolean() ? keep(i, kept(i, "k" + i)) : maintain(NOW, 1, 1L, 2L);
    }
    WindowCodec window = random.nextBoolean() ? CARDS : USERS;
    return new FactsCommand.Count(
        1,
        List.of(
            message(
                "c" + random.nextInt(3),
                "m" + random.nextInt(900),
                7,
                window,
                "k" + random.nextInt(2000))));
  }

  private static byte[] snapshot(FactsMachine of) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    of.snapshot().writeTo(out);
    return out.toByteArray();
  }

  private FactsOutcome apply(FactsCommand command) {
    Object applied =
        machine.apply(
            ++index, ByteBuffer.wrap(FactsCodec.encode(List.of(command), new WireWriter(1024))));
    return ((FactsMachine.Applied) applied).outcomes().getFirst();
  }

  private WindowValues count(WindowedMessage message) {
    return ((FactsOutcome.Counted) apply(new FactsCommand.Count(1, List.of(message))))
        .messages()
        .getFirst();
  }

  private long countAt(String id, String key, long time) {
    return number(
        count(
            new WindowedMessage(
                "shop", id, Origin.SENT, 7, time, time, List.of(access(CARDS, key)))));
  }

  private void maintainAt(int level, long now, long wall) {
    apply(new FactsCommand.Maintain(now, SECRET, LIMITS, 1, List.of(1L, 2L), level, wall));
  }

  private static long number(WindowValues values) {
    Value count = CARDS.values(values.results().getFirst()).fields().get("count");
    return ((Value.Num) Objects.requireNonNull(count)).value().longValueExact();
  }

  private static FactsCommand maintain(long now, long catalogVersion, Long... windows) {
    return new FactsCommand.Maintain(now, SECRET, LIMITS, catalogVersion, List.of(windows));
  }

  private static FactsCommand keep(long id, KeptMessage... messages) {
    WireWriter out = new WireWriter(64);
    List.of(messages).forEach(message -> message.write(out));
    return new FactsCommand.Keep(id, NOW, out.toByteArray());
  }

  private static KeptMessage kept(long sequence, String id) {
    return new KeptMessage(
        sequence,
        id,
        "shop",
        null,
        NOW,
        NOW,
        1,
        List.of("rule"),
        new byte[] {'{', '}'},
        FieldChanges.NONE,
        Facts.NONE.windows(),
        null,
        UsedRows.NONE,
        List.of("billing"));
  }

  private static WindowedMessage message(
      String client, String id, long bodyHash, WindowCodec window, String key) {
    return new WindowedMessage(
        client, id, Origin.SENT, bodyHash, NOW, NOW, List.of(access(window, key)));
  }

  private static WindowAccess access(WindowCodec window, String key) {
    return Objects.requireNonNull(
        window.access(List.of(new Value.Text(key)), List.of(), NOW, new WindowHasher(SECRET)));
  }

  private static WindowCodec window(long id) {
    return new WindowCodec(
        new WindowShape(id, "w" + id, HOUR, List.of()), new WindowPeriod.Sliding(HOUR), List.of());
  }
}
