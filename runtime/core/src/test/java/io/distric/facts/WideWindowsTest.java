package io.distric.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.EngineFeature;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowPeriod;
import io.distric.dsl.window.WindowShape;
import io.distric.facts.WindowedMessage.Origin;
import io.distric.qa.random.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the log {@code facts} with the largest values that windows can return. */
final class WideWindowsTest {

  private static final long HOUR = 3_600_000;
  private static final long NOW = 500_000 * HOUR;
  private static final int VALUES = 32;
  private static final int RELEASED_LEVEL = 12;
  private static final WindowHasher HASHER = new WindowHasher(new byte[] {1});
  private static final WindowCodec WIDE = window(1, Aggregate.PREVIOUS, true);
  private static final WindowCodec SUMS = window(2, Aggregate.SUM, false);

  @ParameterizedTest
  @EnumSource
  void shouldKnowTheLargestAnswerBeforeItCounts(Aggregate aggregate) {
    // given: sums and deviations of these numbers have hundreds of digits
    FactsMachine machine = machine(EngineFeature.LEVEL_MAX, 1 << 20);
    WindowCodec window = window(1, aggregate, true);
    List<WindowedMessage> messages = new ArrayList<>();
    for (String exponent : List.of("e300", "e-400", "e0")) {
      Value number = new Value.Num(new BigDecimal("-" + "9".repeat(100) + exponent));
      Value input = aggregate == Aggregate.PREVIOUS ? text(0) : number;
      messages.add(message("shop", exponent, access(window, "key", input)));
    }

    // when
    var counted = (FactsOutcome.Counted) apply(machine, count(messages)).outcomes().getFirst();

    // then
    long bytes = counted.messages().getLast().bytes();
    assertTrue(bytes <= window.shape().resultBytesMax(), () -> bytes + " bytes");
    assertTrue(aggregate != Aggregate.PREVIOUS || bytes > 2 * VALUES * 512);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 40})
  void shouldReachTheStateOfAReplicaThatKeepsAllValuesUntilTheEnd(int clients) throws IOException {
    // given: the reference counts one by one, and forgets ids only afterwards
    Random random = new Random(Seed.get());
    long idBytes = 2 << 20;
    FactsMachine machine = machine(RELEASED_LEVEL, idBytes);
    FactsMachine reference = machine(RELEASED_LEVEL, idBytes);
    List<WindowedMessage> earlier = randomMessages(random, 40, clients);
    List<WindowedMessage> messages = randomMessages(random, 800, clients);
    List.of(machine, reference).forEach(it -> apply(it, count(earlier)));
    apply(reference, maintain(RELEASED_LEVEL, 1L << 40));
    messages.forEach(message -> apply(reference, count(List.of(message))));

    // when
    apply(machine, count(messages));

    // then
    List.of(machine, reference).forEach(it -> apply(it, maintain(RELEASED_LEVEL, idBytes)));
    assertTrue(machine.gauges().droppedIds() > 0);
    assertArrayEquals(snapshot(reference), snapshot(machine));
  }

  @Test
  void shouldGiveAnOlderSenderNoPartOfAnAnswer() {
    // given
    FactsMachine machine = machine(RELEASED_LEVEL, 1 << 20);

    // when
    FactsMachine.Applied applied = apply(machine, visits(1100, 1));

    // then
    assertThrows(IllegalStateException.class, () -> machine.sharing().encode(applied));
  }

  @Test
  @Tag("slow")
  void shouldApplyAStoredEntryWhoseValuesExceedTheHeap() throws Exception {
    // given
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");

    // when
    Process replay =
        new ProcessBuilder(java, "-Xmx96m", "-cp", classes, Replay.class.getName())
            .redirectErrorStream(true)
            .start();

    // then
    String output = new String(replay.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, replay.waitFor(), output);
  }

  /** Applies an entry with 330 MB of values, from so many clients that each keeps one id. */
  static final class Replay {

    private Replay() {}

    static void main() {
      apply(machine(RELEASED_LEVEL, 16 << 20), visits(10_000, 500));
    }
  }

  /** Returns a command that fills a key, and reads it many times. */
  private static FactsCommand visits(int count, int clients) {
    List<WindowedMessage> messages = new ArrayList<>();
    messages.add(message("shop", "profile", access(WIDE, "key", text(0))));
    WindowAccess read = WIDE.access(List.of(new Value.Text("key")), null, NOW, HASHER);
    for (int i = 0; i < count; i++) {
      messages.add(message("c" + i % clients, "m" + i, Objects.requireNonNull(read)));
    }
    return count(messages);
  }

  /** Some ids are repeated, also with another basis. */
  private static List<WindowedMessage> randomMessages(Random random, int count, int clients) {
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                message(
                        "c" + random.nextInt(1 + random.nextInt(clients)),
                        "m" + random.nextInt(2000),
                        access(WIDE, "k" + random.nextInt(30), text(random.nextInt(500))),
                        access(SUMS, "k" + random.nextInt(30), Value.Num.of(i)))
                    .withBasis(1 + random.nextInt(2)))
        .toList();
  }

  /** Returns the longest text that a window keeps, without some characters. */
  private static Value text(int missing) {
    return new Value.Text("x".repeat(Aggregate.PREVIOUS_BYTES_MAX - 3 - missing));
  }

  private static FactsMachine machine(int level, long idBytes) {
    FactsMachine machine = new FactsMachine();
    apply(machine, maintain(level, idBytes));
    return machine;
  }

  private static FactsCommand maintain(int level, long idBytes) {
    FactsLimits limits = new FactsLimits(8 << 20, idBytes, 0, 0, HOUR, HOUR, 0);
    return new FactsCommand.Maintain(NOW, new byte[] {1}, limits, 1, List.of(1L, 2L), level, NOW);
  }

  private static FactsCommand count(List<WindowedMessage> messages) {
    return new FactsCommand.Count(1, messages, List.of(SUMS.shape().id()));
  }

  private static FactsMachine.Applied apply(FactsMachine machine, FactsCommand command) {
    ByteBuffer entry = ByteBuffer.wrap(FactsCodec.encode(List.of(command)));
    return (FactsMachine.Applied) machine.apply(machine.gauges().index() + 1, entry);
  }

  private static byte[] snapshot(FactsMachine machine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  private static WindowedMessage message(String client, String id, WindowAccess... accesses) {
    return new WindowedMessage(client, id, Origin.SENT, 7, NOW, NOW, List.of(accesses));
  }

  private static WindowAccess access(WindowCodec window, String key, Value input) {
    return Objects.requireNonNull(
        window.access(
            List.of(new Value.Text(key)), Collections.nCopies(VALUES, input), NOW, HASHER));
  }

  private static WindowCodec window(long id, Aggregate aggregate, boolean detailed) {
    List<Aggregate> aggregates = Collections.nCopies(VALUES, aggregate);
    return new WindowCodec(
        new WindowShape(id, "w" + id, HOUR, aggregates, 0, detailed, false),
        new WindowPeriod.Sliding(HOUR),
        IntStream.range(0, VALUES).mapToObj(i -> "v" + i).toList());
  }
}
