package io.distric.facts;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.codec.WireWriter;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowPeriod;
import io.distric.dsl.window.WindowShape;
import io.distric.qa.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class UncountTest {

  private static final long HOUR = 3_600_000;
  private static final long NOW = 480_000 * HOUR;
  private static final byte[] SECRET = {1, 2, 3};
  private static final List<Aggregate> FUNCTIONS =
      List.of(Aggregate.AVG, Aggregate.STDDEV, Aggregate.SUM);
  private static final List<String> LABELS = List.of("avg", "spread", "sum");
  private static final WindowCodec SLIDING =
      new WindowCodec(
          new WindowShape(1, "w", HOUR, FUNCTIONS, HOUR, false, true),
          new WindowPeriod.Sliding(HOUR),
          LABELS);
  private static final WindowCodec DAILY =
      new WindowCodec(
          new WindowShape(2, "d", 0, FUNCTIONS),
          new WindowPeriod.Calendar(WindowPeriod.Unit.DAY, ZoneOffset.UTC),
          LABELS);

  /** The entries of the log after the {@link #snapshot}. */
  private final List<byte[]> entries = new ArrayList<>();

  private FactsMachine machine = new FactsMachine();
  private byte[] snapshot = {};
  private long index;

  /** A message that the naive evaluator keeps. Rules deny the copies with an odd basis. */
  private static final class Kept {
    private final WindowedMessage message;
    private final Value amount;
    private long sequence;
    private boolean held = true;
    private boolean differs;
    private boolean allowed;
    private boolean uncounted;

    Kept(WindowedMessage message, Value amount) {
      this.message = message;
      this.amount = amount;
    }
  }

  @BeforeEach
  void setLimits() {
    maintain(1 << 20, List.of(1L, 2L));
  }

  @Test
  void shouldAgreeWithAnEvaluatorThatKeepsAllMessages() throws IOException {
    long seed = Seed.get();
    Random random = new Random(seed);
    List<Kept> all = new ArrayList<>();
    List<Kept> denied = new ArrayList<>();
    List<Kept> filled = List.of();
    takeSnapshot();
    long clock = NOW;
    for (int i = 0; i < 2000; i++) {
      // when
      clock += random.nextInt(i < 1000 ? 3000 : 30_000);
      int choice = all.isEmpty() ? 0 : random.nextInt(7);
      if (choice < 3) {
        all.add(newMessage("m" + i, clock, random));
        sendCopy(all.getLast(), all.getLast().message.basis(), denied);
      } else if (choice < 5 || denied.isEmpty()) {
        Kept kept = all.get(Math.max(0, all.size() - 1 - random.nextInt(20)));
        sendCopy(kept, random.nextBoolean() ? kept.message.basis() : random.nextInt(4), denied);
      } else {
        takeBack(denied.remove(random.nextInt(denied.size())));
      }
      switch (random.nextInt(100)) {
        case 0 -> takeSnapshot();
        case 1, 2 -> loseLeader();
        case 3 -> filled = fill("f" + i, random);
        case 4 -> {
          removeKey(random.nextInt(3));
          Stream.concat(filled.stream(), all.stream()).forEach(it -> it.held = false);
        }
        default -> {}
      }

      // then
      List<Kept> both = Stream.concat(filled.stream(), all.stream()).toList();
      assertEquals(naive(both, clock), values(SLIDING, clock), "seed " + seed + ", step " + i);
      assertFalse(all.stream().anyMatch(it -> it.allowed && it.uncounted), "seed " + seed);
    }
  }

  private static Kept newMessage(String id, long clock, Random random) {
    Value amount =
        random.nextInt(5) == 0
            ? Value.Null.NULL
            : new Value.Num(BigDecimal.valueOf(random.nextInt(9000) - 900, random.nextInt(3)));
    WindowedMessage sent = message(id, SLIDING, clock - random.nextLong(HOUR / 2), amount);
    WindowedMessage timed = random.nextBoolean() ? sent : receivedAt(clock, sent);
    return new Kept(timed.withBasis(random.nextInt(4)), amount);
  }

  /** Counts a copy. If the rules deny it, its command {@link Uncount} is sent later. */
  private void sendCopy(Kept kept, long basis, List<Kept> denied) {
    WindowValues values = count(kept.message.withBasis(basis));
    assertEquals(kept.uncounted, !values.uncounted().isEmpty());
    kept.sequence = values.sequence();
    kept.differs |= basis != kept.message.basis();
    if (basis % 2 == 1) {
      denied.add(kept);
    } else {
      kept.allowed |= !kept.uncounted;
    }
  }

  private void takeBack(Kept kept) {
    uncount(kept.message, kept.sequence, List.of(1L));
    kept.uncounted |= !kept.differs;
    kept.held &= !kept.uncounted;
  }

  /** Resets the only key of the sliding window, evicts it, or removes its window for a moment. */
  private void removeKey(int way) {
    switch (way) {
      case 0 -> apply(new WindowCommand.Reset(message("", SLIDING, NOW, null).accesses().get(0)));
      case 1 -> maintain(0, List.of(1L, 2L));
      default -> maintain(1 << 20, List.of());
    }
    setLimits();
  }

  @Test
  void shouldUncountAMessageWhoseKeyHasLostOnlyItsFill() throws IOException {
    // given
    takeSnapshot();
    fill("f", new Random(1));
    WindowedMessage message = message("a", SLIDING, NOW, Value.Num.of(5));
    long sequence = count(message).sequence();
    maintain(machine.gauges().windowBytes() - 1, List.of(1L, 2L));

    // when
    uncount(message, sequence, List.of(1L));

    // then
    assertEquals(naive(List.of()), values(SLIDING, NOW));
  }

  @Test
  void shouldNotSubtractFromAKeyWhoseRemovalIsForgotten() {
    // given
    WindowedMessage denied = message("a", DAILY, NOW, Value.Num.of(5));
    long sequence = count(denied).sequence();
    apply(new WindowCommand.Reset(denied.accesses().getFirst()));
    for (int key = 0; key < RemovedKeys.KEYS_MAX; key++) {
      apply(
          new WindowCommand.Reset(
              new WindowAccess(denied.accesses().getFirst().window(), key, 0, 0, null)));
    }
    count(message("b", DAILY, NOW, Value.Num.of(7)));
    WindowedMessage later = message("c", DAILY, NOW, Value.Num.of(9));

    // when
    uncount(denied, sequence, List.of(2L));
    uncount(later, count(later).sequence(), List.of(2L));

    // then
    assertEquals(naive(List.of(Value.Num.of(7))), values(DAILY, NOW));
  }

  @Test
  void shouldTakeBackTheFirstCopyOfAMessageThatIsRepeatedOnTheNextDay() {
    // given
    count(message("a", DAILY, NOW - 1, Value.Num.of(5)));
    count(message("b", DAILY, NOW, Value.Num.of(7)));
    WindowedMessage repeated = message("a", DAILY, NOW, Value.Num.of(6));

    // when
    uncount(repeated, count(repeated).sequence(), List.of(2L));

    // then
    assertEquals(naive(List.of()), values(DAILY, NOW - 1));
    assertEquals(naive(List.of(Value.Num.of(7))), values(DAILY, NOW));
  }

  @Test
  void shouldNotTakeBackAnotherMessageWithTheSameId() {
    // given
    WindowedMessage message = message("a", DAILY, NOW, Value.Num.of(5));
    long sequence = count(message).sequence();

    // when
    uncount(message, sequence + 1, List.of(2L));

    // then
    assertEquals(naive(List.of(Value.Num.of(5))), values(DAILY, NOW));
  }

  /** Returns the messages of a fill. They are older than all that the window can have counted. */
  private List<Kept> fill(String id, Random random) throws IOException {
    List<Kept> past = new ArrayList<>();
    for (int part = 0; part < 3; part++) {
      Value amount = Value.Num.of(random.nextInt(100));
      long time = NOW - HOUR / 2 - 1 - random.nextLong(HOUR / 3);
      WindowedMessage message = message("", SLIDING, time, amount);
      past.add(new Kept(message, amount));
      var sent =
          new WindowCommand.PastMessage(
              message.accesses().getFirst(), time, WindowCommand.NOT_RECEIVED);
      apply(
          new WindowCommand.FillPart(
              1, id, part, List.of(sent), new WindowCommand.Sent(1, 0, 0, 0)));
      switch (random.nextInt(4)) {
        case 0 -> takeSnapshot();
        case 1 -> loseLeader();
        default -> {}
      }
    }
    apply(new WindowCommand.FinishFill(1, id, 3, NOW - HOUR, 1));
    return past;
  }

  private void maintain(long windowBytes, List<Long> windows) {
    FactsLimits limits = new FactsLimits(windowBytes, 1 << 20, 0, 0, 24 * HOUR, 48 * HOUR, 0);
    apply(new FactsCommand.Maintain(NOW, SECRET, limits, 1, windows, 7, NOW));
  }

  private void takeSnapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    snapshot = out.toByteArray();
    entries.clear();
  }

  /** Another replica takes over, and gets the last entry again, because its answer was lost. */
  private void loseLeader() throws IOException {
    long hash = machine.gauges().hash();
    index -= entries.size();
    machine = new FactsMachine();
    machine.restore(index, new ByteArrayInputStream(snapshot));
    entries.forEach(entry -> machine.apply(++index, ByteBuffer.wrap(entry)));
    assertEquals(hash, machine.gauges().hash());
    if (!entries.isEmpty()) {
      apply(entries.getLast());
    }
  }

  /** Returns a message that is received later, and has its first time as its own. */
  private static WindowedMessage receivedAt(long now, WindowedMessage sent) {
    List<WindowAccess> accesses = List.of(sent.accesses().getFirst().at(sent.time()));
    return new WindowedMessage("shop", sent.id(), sent.origin(), 7, now, now, accesses);
  }

  private static long timeOf(WindowedMessage message) {
    return message.accesses().getFirst().time(message.time());
  }

  private static Value.Fields naive(List<Kept> all, long now) {
    return naive(
        all.stream()
            .filter(it -> it.held && timeOf(it.message) / 60_000 >= now / 60_000 - 60)
            .map(it -> it.amount)
            .toList());
  }

  private static Value.Fields naive(List<Value> amounts) {
    List<BigDecimal> numbers =
        amounts.stream()
            .filter(Value.Num.class::isInstance)
            .map(it -> ((Value.Num) it).value())
            .toList();
    BigDecimal sum = numbers.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    LinkedHashMap<String, Value> values = new LinkedHashMap<>();
    values.put("count", Value.Num.of(amounts.size()));
    values.put("sum", new Value.Num(sum));
    if (!numbers.isEmpty()) {
      BigDecimal size = BigDecimal.valueOf(numbers.size());
      values.put("avg", new Value.Num(sum.divide(size, MathContext.DECIMAL128)));
    }
    if (numbers.size() > 1) {
      BigDecimal n = BigDecimal.valueOf(numbers.size());
      BigDecimal variance =
          numbers.stream()
              .map(number -> number.multiply(n).subtract(sum).pow(2))
              .reduce(BigDecimal.ZERO, BigDecimal::add)
              .divide(n.pow(2).multiply(n.subtract(BigDecimal.ONE)), MathContext.DECIMAL128);
      values.put("spread", new Value.Num(variance.sqrt(MathContext.DECIMAL128)));
    }
    return new Value.Fields(values);
  }

  private Value.Fields values(WindowCodec window, long time) {
    return window.values(machine.preview(message("", window, time, null)).results().getFirst());
  }

  private WindowValues count(WindowedMessage message) {
    FactsOutcome outcome = apply(new FactsCommand.Count(1, List.of(message), List.of(1L, 2L)));
    return ((FactsOutcome.Counted) outcome).messages().getFirst();
  }

  private void uncount(WindowedMessage message, long sequence, List<Long> windows) {
    apply(new Uncount(List.of(Uncount.Message.of(message, sequence, windows))));
  }

  private FactsOutcome apply(FactsCommand command) {
    return apply(FactsCodec.encode(List.of(command), new WireWriter(1024)));
  }

  private FactsOutcome apply(byte[] entry) {
    entries.add(entry);
    Object applied = machine.apply(++index, ByteBuffer.wrap(entry));
    return ((FactsMachine.Applied) applied).outcomes().getFirst();
  }

  private static WindowedMessage message(
      String id, WindowCodec window, long time, @Nullable Value amount) {
    List<Value> inputs = amount == null ? null : Collections.nCopies(FUNCTIONS.size(), amount);
    WindowAccess access =
        requireNonNull(window.access(List.of(), inputs, time, new WindowHasher(SECRET)));
    return new WindowedMessage(
        "shop", id, WindowedMessage.Origin.SENT, 7, time, time, List.of(access));
  }
}
