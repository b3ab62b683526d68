package io.distric.facts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.codec.WireWriter;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowPeriod;
import io.distric.dsl.window.WindowShape;
import io.distric.facts.FactsOutcome.FillRefused;
import io.distric.facts.WindowCommand.FillPart;
import io.distric.facts.WindowCommand.FinishFill;
import io.distric.facts.WindowCommand.PastMessage;
import io.distric.qa.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

final class WindowHistoryTest {

  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long BEGAN = 500_000 * HOUR + MINUTE / 2;
  private static final long ID = 1;
  private static final byte[] SECRET = {1, 2, 3};
  private static final FactsLimits LIMITS = new FactsLimits(20_000, 20_000, 0, HOUR, HOUR, HOUR, 0);
  private static final List<Aggregate> AGGREGATES =
      List.of(Aggregate.SUM, Aggregate.DISTINCT, Aggregate.MAX, Aggregate.PREVIOUS);
  private static final WindowCodec WINDOW =
      new WindowCodec(
          new WindowShape(ID, "w", HOUR, AGGREGATES),
          new WindowPeriod.Sliding(HOUR),
          List.of("sum", "kinds", "max", "last"));

  private final WindowHasher hasher = new WindowHasher(SECRET);
  private final FactsMachine machine = new FactsMachine();
  private long index;

  private record Payment(String card, long time, int amount) {}

  @RepeatedTest(20)
  void shouldAgreeWithListsOfAllMessages(RepetitionInfo run) throws IOException {
    long seed = Seed.get() + run.getCurrentRepetition();
    Random random = new Random(seed);
    maintain(7, BEGAN);
    List<Payment> live = new ArrayList<>();
    List<Payment> filled = new ArrayList<>();
    List<Payment> staged = new ArrayList<>();
    int fill = 0;
    int parts = 0;
    for (long now = BEGAN; now < BEGAN + 80 * MINUTE; now += random.nextInt(20_000)) {
      String card = "c" + random.nextInt(4);
      switch (random.nextInt(14)) {
        case 0, 1 -> {
          List<Payment> past = past(random);
          FillPart part = part("f" + fill, parts++, past);
          assertEquals(apply(part), apply(part));
          past.stream().filter(it -> it.time() < BEGAN).forEach(staged::add);
        }
        case 2 -> {
          FactsOutcome outcome = apply(new FinishFill(ID, "f" + fill++, parts, 0, 1));
          // A fill without messages, or one that has paused for too long, is refused.
          filled = outcome instanceof FactsOutcome.Filled ? staged : filled;
          staged = new ArrayList<>();
          parts = 0;
        }
        case 3 -> {
          apply(new WindowCommand.Reset(key(card)));
          List.of(live, filled, staged).forEach(all -> all.removeIf(it -> it.card().equals(card)));
        }
        case 4 -> restart();
        case 5 -> maintain(7, now);
        default -> {
          Payment payment = new Payment(card, now, random.nextInt(9));
          live.add(payment);
          assertEquals(naive(filled, live, card, now, 1), count(payment, now), "seed " + seed);
        }
      }
      assertEquals(naive(filled, live, card, now, 0), read(card, now), "seed " + seed);
    }
  }

  @Test
  void shouldEndAFileBeforeALateMessageAndStoredMessagesAtTheBeginning() throws IOException {
    // given
    maintain(7, BEGAN);
    Payment late = new Payment("c", BEGAN - 10 * MINUTE, 1);
    count(late, BEGAN + 1);
    Payment stored = new Payment("c", BEGAN - MINUTE, 10);
    List<PastMessage> messages =
        List.of(
            past(new Payment("c", late.time() - 1, 100), WindowCommand.NOT_RECEIVED),
            past(late, WindowCommand.NOT_RECEIVED),
            past(late, BEGAN + 1),
            past(stored, stored.time()));

    // when
    apply(new FillPart(ID, "f", 0, messages, sent(4, 2)));
    restart();
    FactsOutcome outcome = apply(new FinishFill(ID, "f", 1, BEGAN - HOUR, 1));

    // then
    assertEquals(new FactsOutcome.Filled(new FillCounts(2, 2, 0, 0, 4, 2), coverage()), outcome);
    assertEquals(outcome, apply(new FinishFill(ID, "f", 1, BEGAN - HOUR, 1)));
    assertEquals(Value.Num.of(111), read("c", BEGAN + 2).fields().get("sum"));
    assertEquals(late.time() + 1, coverage().completeSince());
    assertEquals(FillRefused.FINISHED, apply(part("f", 1, List.of())));
  }

  @Test
  void shouldBeCompleteOnlyAfterTheGapThatALateMessageLeavesInAFill() {
    // given
    maintain(7, BEGAN);
    count(new Payment("c", BEGAN - 10 * MINUTE, 1), BEGAN + 1);
    Payment early = new Payment("d", BEGAN - 20 * MINUTE, 1);
    Payment lost = new Payment("d", BEGAN - 5 * MINUTE, 1);
    Payment live = new Payment("d", BEGAN, 1);

    // when
    apply(part("file", 0, List.of(early, lost)));
    apply(part("file", 1, List.of(live)));
    apply(new FinishFill(ID, "file", 2, BEGAN - HOUR, 1));
    long afterFile = coverage().completeSince();
    List<PastMessage> stored = Stream.of(early, lost, live).map(it -> past(it, it.time())).toList();
    apply(new FillPart(ID, "stored", 0, stored, sent(3, 3)));
    apply(new FinishFill(ID, "stored", 1, BEGAN - HOUR, 1));

    // then
    assertEquals(lost.time() + 1, afterFile);
    assertEquals(BEGAN - HOUR, coverage().completeSince());
  }

  @Test
  void shouldHaveTheResetKeysInItsChecksum() throws IOException {
    // given
    maintain(7, BEGAN);
    apply(new FactsCommand.Count(1, List.of(), List.of(ID)));
    long before = machine.gauges().hash();

    // when
    apply(new WindowCommand.Reset(key("c")));
    apply(new WindowCommand.Reset(key("c")));

    // then
    assertNotEquals(before, machine.gauges().hash());
    restart();
  }

  @Test
  void shouldKeepCountingAKeyThatAFillDatesInTheFuture() {
    // given
    maintain(7, BEGAN);
    PastMessage future = past(new Payment("c", BEGAN + 100 * HOUR, 100), BEGAN - 1);
    apply(new FillPart(ID, "f", 0, List.of(future), sent(1, 1)));
    apply(new FinishFill(ID, "f", 1, BEGAN - HOUR, 1));

    // when
    count(new Payment("c", BEGAN, 1), BEGAN);
    Value.Fields second = count(new Payment("c", BEGAN, 2), BEGAN);

    // then
    assertEquals(Value.Num.of(3), second.fields().get("sum"));
  }

  @Test
  void shouldRefuseAFillThatLacksPartsOrWasReplacedOrPaused() {
    maintain(7, BEGAN);
    apply(part("a", 0, List.of()));
    assertEquals(FillRefused.INTERRUPTED, apply(part("a", 2, List.of())));
    assertEquals(FillRefused.INTERRUPTED, apply(new FinishFill(ID, "a", 2, 0, 1)));
    apply(part("b", 0, List.of()));
    assertEquals(FillRefused.INTERRUPTED, apply(new FinishFill(ID, "a", 1, 0, 1)));
    maintain(7, BEGAN + 11 * MINUTE);
    assertEquals(FillRefused.INTERRUPTED, apply(new FinishFill(ID, "b", 1, 0, 1)));
    assertEquals(BEGAN, coverage().completeSince());
  }

  @Test
  void shouldRefuseAFillThatAddsNothingUnlessItHasStoredMessagesAndIsTheFirst() {
    maintain(7, BEGAN);
    assertEquals(FillRefused.EMPTY, finish("a", sent(0, 0)));
    assertEquals(FillRefused.ALL_INVALID, finish("b", new WindowCommand.Sent(2, 2, 0, 2)));
    assertEquals(FillRefused.NONE_COUNTED, finish("c", sent(2, 1)));
    assertEquals(BEGAN, coverage().completeSince());
    assertInstanceOf(FactsOutcome.Filled.class, finish("d", sent(2, 2)));
    assertEquals(FillRefused.NONE_COUNTED, finish("e", sent(2, 2)));
  }

  private FactsOutcome finish(String fill, WindowCommand.Sent sent) {
    apply(new FillPart(ID, fill, 0, List.of(), sent));
    return apply(new FinishFill(ID, fill, 1, 0, 1));
  }

  @Test
  void shouldCountAMessageThatArrivesAfterItsFillOnceIfTheFillIsRepeated() {
    // given
    maintain(7, BEGAN);
    Payment late = new Payment("c", BEGAN - MINUTE, 1);
    List<Payment> file = List.of(new Payment("c", BEGAN - 2 * MINUTE, 10), late);
    apply(part("first", 0, file));
    apply(new FinishFill(ID, "first", 1, 0, 1));
    assertEquals(Value.Num.of(12), count(late, BEGAN + 1).fields().get("sum"));

    // when
    apply(part("second", 0, file));
    apply(new FinishFill(ID, "second", 1, 0, 1));

    // then
    assertEquals(Value.Num.of(11), read("c", BEGAN + 2).fields().get("sum"));
  }

  @Test
  void shouldRefuseAFillThatDoesNotFitAndReportEvictedKeys() {
    // given
    maintain(7, BEGAN);
    List<Payment> many =
        IntStream.range(0, 500).mapToObj(i -> new Payment("c" + i, BEGAN - 1, 1)).toList();
    apply(part("small", 0, many.subList(0, 50)));
    assertInstanceOf(FactsOutcome.Filled.class, apply(new FinishFill(ID, "small", 1, 0, 1)));

    // when
    FactsOutcome large = apply(part("large", 0, many));

    // then
    assertEquals(FillRefused.NO_ROOM, large);
    assertEquals(List.of(50L, 0L), List.of(machine.gauges().keys(), coverage().completeSince()));
    many.forEach(it -> count(new Payment(it.card(), BEGAN + 5, 1), BEGAN + 5));
    assertEquals(BEGAN + 5, coverage().completeSince());
    assertTrue(machine.gauges().windowBytes() <= LIMITS.windowBytes());
  }

  @Test
  void shouldNotFillAWindowThatCountedBeforeTheUpgrade() {
    // given
    maintain(6, BEGAN);
    count(new Payment("c", BEGAN, 1), BEGAN);
    assertTrue(machine.coverage(ID).isEmpty());

    // when
    maintain(7, BEGAN + MINUTE);

    // then
    assertEquals(FillRefused.BEGINNING_UNKNOWN, apply(part("f", 0, List.of())));
    assertEquals(BEGAN + MINUTE, coverage().completeSince());
  }

  @Test
  void shouldNotUncountAMessageFromBeforeAReset() throws IOException {
    // given
    maintain(7, BEGAN);
    WindowCodec sums =
        new WindowCodec(
            new WindowShape(ID, "w", HOUR, List.of(Aggregate.SUM)),
            WINDOW.period(),
            List.of("sum"));
    WindowAccess access =
        Objects.requireNonNull(
            sums.access(List.of(new Value.Text("c")), List.of(Value.Num.of(5)), BEGAN, hasher));
    WindowedMessage denied = message(access, BEGAN, BEGAN);
    apply(new FactsCommand.Count(1, List.of(denied), List.of(ID)));
    apply(new WindowCommand.Reset(access));
    apply(new FactsCommand.Count(1, List.of(message(access, BEGAN, BEGAN)), List.of(ID)));
    restart();

    // when
    apply(new Uncount(List.of(Uncount.Message.of(denied, 1, List.of(ID)))));

    // then
    byte[] next = machine.preview(message(access, BEGAN, BEGAN)).results().getFirst();
    assertEquals(Value.Num.of(10), sums.values(next).fields().get("sum"));
  }

  @Test
  void shouldForgetTheFillOfARemovedWindow() {
    // given
    maintain(7, BEGAN);
    apply(part("f", 0, List.of(new Payment("c", BEGAN - 1, 1))));
    apply(new FinishFill(ID, "f", 1, 0, 1));

    // when
    apply(new FactsCommand.Maintain(BEGAN, SECRET, LIMITS, 2, List.of(), 7, BEGAN));

    // then
    assertEquals(0, machine.gauges().keys());
    assertTrue(machine.coverage(ID).isEmpty());
  }

  /**
   * Computes the values from all messages.
   *
   * @param current 1 if the last live message is the current one, otherwise 0
   */
  private static Value.Fields naive(
      List<Payment> filled, List<Payment> live, String card, long now, int current) {
    List<Payment> all =
        Stream.concat(filled.stream(), live.stream()).filter(it -> it.card().equals(card)).toList();
    long oldest = (now / MINUTE - 60) * MINUTE;
    List<Integer> held =
        all.stream().filter(it -> it.time() >= oldest).map(Payment::amount).toList();
    LinkedHashMap<String, Value> values = new LinkedHashMap<>();
    values.put("count", Value.Num.of(held.size()));
    values.put("sum", Value.Num.of(held.stream().mapToLong(it -> it).sum()));
    values.put("kinds", Value.Num.of(held.stream().distinct().count()));
    if (!held.isEmpty()) {
      values.put("max", Value.Num.of(Collections.max(held)));
    }
    List<Payment> before = all.subList(0, all.size() - current);
    if (!before.isEmpty() && before.getLast().time() >= oldest) {
      values.put("last", Value.Num.of(before.getLast().amount()));
    }
    return new Value.Fields(values);
  }

  /** Returns messages of the 55 minutes before the beginning, and of 4 minutes after it. */
  private static List<Payment> past(Random random) {
    return Stream.generate(
            () ->
                new Payment(
                    "c" + random.nextInt(4),
                    BEGAN + random.nextLong(-55 * MINUTE, 4 * MINUTE),
                    random.nextInt(9)))
        .limit(random.nextInt(12))
        .sorted(Comparator.comparingLong(Payment::time))
        .toList();
  }

  private PastMessage past(Payment payment, long receivedAt) {
    return new PastMessage(access(payment), payment.time(), receivedAt);
  }

  private FillPart part(String fill, int number, List<Payment> payments) {
    List<PastMessage> messages =
        payments.stream().map(it -> past(it, WindowCommand.NOT_RECEIVED)).toList();
    return new FillPart(ID, fill, number, messages, sent(messages.size(), 0));
  }

  private static WindowCommand.Sent sent(int all, int stored) {
    return new WindowCommand.Sent(all, stored, 0, 0);
  }

  private WindowAccess access(Payment payment) {
    List<Value> inputs = Collections.nCopies(AGGREGATES.size(), Value.Num.of(payment.amount()));
    return Objects.requireNonNull(
        WINDOW.access(List.of(new Value.Text(payment.card())), inputs, payment.time(), hasher));
  }

  private WindowAccess key(String card) {
    return Objects.requireNonNull(WINDOW.access(List.of(new Value.Text(card)), null, 0, hasher));
  }

  private Value.Fields count(Payment payment, long receivedAt) {
    WindowedMessage message = message(access(payment), receivedAt, payment.time());
    var counted = (FactsOutcome.Counted) apply(new FactsCommand.Count(1, List.of(message)));
    return WINDOW.values(counted.messages().getFirst().results().getFirst());
  }

  private Value.Fields read(String card, long now) {
    return WINDOW.values(machine.preview(message(key(card), now, now)).results().getFirst());
  }

  private WindowedMessage message(WindowAccess access, long receivedAt, long time) {
    return new WindowedMessage(
        "shop", "m" + index, WindowedMessage.Origin.SENT, 0, receivedAt, time, List.of(access));
  }

  private Coverage coverage() {
    return machine.coverage(ID).orElseThrow();
  }

  private void maintain(int level, long now) {
    apply(new FactsCommand.Maintain(now, SECRET, LIMITS, 1, List.of(ID), level, now));
  }

  private void restart() throws IOException {
    byte[] before = snapshot();
    long hash = machine.gauges().hash();
    machine.restore(index, new ByteArrayInputStream(before));
    assertArrayEquals(before, snapshot());
    assertEquals(hash, machine.gauges().hash());
  }

  private byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  private FactsOutcome apply(FactsCommand command) {
    ByteBuffer entry = ByteBuffer.wrap(FactsCodec.encode(List.of(command), new WireWriter(1024)));
    return ((FactsMachine.Applied) machine.apply(++index, entry)).outcomes().getFirst();
  }
}
