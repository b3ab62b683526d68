package io.distric.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.ActiveCatalog;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.command.Erasure;
import io.distric.command.FieldChanges;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowPeriod;
import io.distric.dsl.window.WindowShape;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Erased;
import io.distric.erasure.copies.ErasureHints;
import io.distric.erasure.copies.FactsErasure;
import io.distric.message.PartialHash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ForgetTest {

  private static final long HOUR = 3_600_000;
  private static final long NOW = 480_000 * HOUR;
  private static final byte[] SECRET = {1, 2, 3};
  private static final WindowCodec WINDOW =
      new WindowCodec(
          new WindowShape(1, "w", HOUR, List.of(Aggregate.PREVIOUS)),
          new WindowPeriod.Sliding(HOUR),
          List.of("last"));

  private static final ActiveCatalog CATALOG =
      new ActiveCatalog(
          1,
          new MatcherCompiler(DecoderLimits.STANDARD).compile(Model.EMPTY, 1),
          Model.EMPTY,
          Map.of(),
          0,
          List.of());

  private final FactsMachine machine = new FactsMachine();
  private long index;

  @Test
  void shouldLeaveNoValueInASnapshotAndStillCountTheMessageOnce() throws IOException {
    // given
    maintain(EngineFeature.LEVEL_MAX);
    count("a", 1, "MARK");
    count("b", 2, "MARK");
    keep(7, kept("a", NOW, "MARK"), kept("other", NOW, "stays"), kept("b", NOW, "MARK"));
    keep(8, kept("a", NOW + 1, "later"));
    List<Forget.Message> ids =
        List.of(new Forget.Message("shop", "a"), new Forget.Message("shop", "b"));

    // when
    apply(new Forget(NOW, ids, List.of(7L, 8L), List.of("row")));
    apply(new Forget(NOW, ids, List.of(7L, 8L), List.of("row")));
    apply(new WindowCommand.Reset(access("")));

    // then
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.snapshot().writeTo(snapshot);
    assertFalse(snapshot.toString(StandardCharsets.ISO_8859_1).contains("MARK"));
    FactsMachine restored = new FactsMachine();
    restored.restore(index, new ByteArrayInputStream(snapshot.toByteArray()));
    assertEquals(machine.gauges().hash(), restored.gauges().hash());
    assertEquals(List.of("other", "a"), DecisionRig.ids(restored.kept()));
    WindowValues repeated = count("b", 2, "MARK");
    assertTrue(repeated.erased());
    assertFalse(machine.hasKey(access("")));
  }

  @Test
  void shouldCompareOnlyHashesOfTheSameFieldsFromLevel8() {
    // given
    long partial = PartialHash.of(1L << 32, 5);
    maintain(7);
    count("whole", 1, "x");
    count("partial", partial, "x");
    assertTrue(count("whole", partial, "x").conflict());

    // when
    maintain(8);

    // then
    assertFalse(count("whole", partial, "x").conflict());
    assertFalse(count("partial", PartialHash.of(2L << 32, 6), "x").conflict());
    assertTrue(count("partial", PartialHash.of(1L << 32, 6), "x").conflict());
    assertTrue(count("whole", 2, "x").conflict());
  }

  @Test
  void shouldForgetTheMessagesOfErasedInstancesAlsoAfterTheRequest() throws IOException {
    // given
    maintain(EngineFeature.LEVEL_MAX);
    count("undo", 1, "MARK");
    count("dropped", 2, "MARK");
    keep(7, kept("undo", NOW, "MARK"), kept("selected", NOW, "newer"));
    Erasure erasure = Erasure.of("e", Erasure.Kind.MESSAGE, "", "selected", "key", NOW - 1);
    Set<Forget.Message> ids =
        Set.of(new Forget.Message("shop", "undo"), new Forget.Message("shop", "dropped"));

    // when
    FactsErasure.messageCommands(erasure, new Erased(Set.of(), ids, Set.of()), CATALOG, machine)
        .forEach(this::apply);

    // then
    assertEquals(List.of("selected"), DecisionRig.ids(machine.kept()));
    assertTrue(count("undo", 1, "MARK").erased());
    assertTrue(count("dropped", 2, "MARK").erased());
  }

  @Test
  void shouldLeaveRowsInALaterSearch() throws IOException {
    // given
    maintain(EngineFeature.LEVEL_MAX);
    byte[] row = "{}".getBytes(StandardCharsets.UTF_8);
    apply(new TableCommand.Put("blocked", new LiveRow("c-7", row, LiveRow.NEVER)));
    ErasureHints hints = ErasureHints.of(Erasure.Kind.SUBJECT, "c-7", CATALOG, machine, NOW);
    Erasure erasure =
        Erasure.of("e", Erasure.Kind.SUBJECT, "", "c-7", "key", NOW).withHints(hints.toText());

    // when, then
    assertEquals(
        List.of(new TableCommand.Delete("blocked", "c-7")),
        FactsErasure.commands(erasure, Erased.NOTHING, CATALOG, machine, new CopyReport()));
    assertEquals(
        List.of(), FactsErasure.messageCommands(erasure, Erased.NOTHING, CATALOG, machine));
  }

  private void maintain(int level) {
    FactsLimits limits = new FactsLimits(1 << 20, 1 << 20, 1 << 20, 0, 24 * HOUR, 48 * HOUR, HOUR);
    apply(new FactsCommand.Maintain(NOW, SECRET, limits, 1, List.of(1L), level, NOW));
  }

  private static WindowAccess access(String input) {
    return Objects.requireNonNull(
        WINDOW.access(List.of(), List.of(new Value.Text(input)), NOW, new WindowHasher(SECRET)));
  }

  private WindowValues count(String id, long hash, String input) {
    WindowedMessage message =
        new WindowedMessage(
            "shop", id, WindowedMessage.Origin.SENT, hash, NOW, NOW, List.of(access(input)));
    return ((FactsOutcome.Counted) apply(new FactsCommand.Count(1, List.of(message))))
        .messages()
        .getFirst();
  }

  private static KeptMessage kept(String id, long time, String text) {
    Value.Fields rows =
        new Value.Fields(
            new LinkedHashMap<>(
                Map.of(time == NOW ? "row" : "new", new Value.Text(time == NOW ? "MARK" : ""))));
    byte[] payload = Json.write(new Value.Text(text));
    return new KeptMessage(
        0,
        id,
        "shop",
        null,
        time,
        time,
        1,
        List.of(),
        payload,
        FieldChanges.NONE,
        UsedRows.NONE,
        null,
        rows,
        List.of());
  }

  private void keep(long id, KeptMessage... messages) {
    WireWriter out = new WireWriter(256);
    List.of(messages).forEach(it -> it.write(out));
    apply(new FactsCommand.Keep(id, NOW, out.toByteArray()));
  }

  private FactsOutcome apply(FactsCommand command) {
    byte[] entry = FactsCodec.encode(List.of(command), new WireWriter(1024));
    return ((FactsMachine.Applied) machine.apply(++index, ByteBuffer.wrap(entry)))
        .outcomes()
        .getFirst();
  }
}
