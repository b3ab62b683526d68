package io.distric.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.value.Value;
import io.distric.facts.TableCommand.ChangeIf;
import io.distric.facts.TableCommand.Delete;
import io.distric.facts.TableCommand.FinishLoad;
import io.distric.facts.TableCommand.LoadPart;
import io.distric.facts.TableCommand.Put;
import io.distric.qa.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TableStoreTest {

  private static final long ROOM = 1L << 30;

  private TableStore store = new TableStore();

  @Test
  void shouldAgreeWithASortedMap() {
    Random random = new Random(Seed.get());
    SortedRows rows = SortedRows.EMPTY;
    TreeMap<String, LiveRow> expected = new TreeMap<>();
    for (int time = 1; time <= 300; time++) {
      long now = time;
      String key = "k" + random.nextInt(5000);
      List<LiveRow> added =
          IntStream.range(0, random.nextInt(20) == 0 ? 1500 : random.nextInt(4))
              .mapToObj(
                  _ ->
                      row(
                          "k" + random.nextInt(5000),
                          random.nextBoolean() ? LiveRow.NEVER : now + random.nextInt(50)))
              .toList();

      rows = rows.with(added).without(key).aliveAt(now);
      added.forEach(row -> expected.put(row.key(), row));
      expected.remove(key);
      expected.values().removeIf(row -> !row.isAliveAt(now));

      String probe = "k" + random.nextInt(5000);
      assertEquals(expected.get(probe), rows.find(probe));
      assertEquals(
          List.copyOf(expected.tailMap(probe, false).values()), rows.after(probe).toList());
      assertEquals(expected.size(), rows.size());
      assertEquals(expected.values().stream().mapToLong(LiveRow::bytes).sum(), rows.bytes());
      assertEquals(expected.values().stream().mapToLong(LiveRow::checksum).sum(), rows.checksum());
    }
  }

  @Test
  void shouldSwapALoadAtOnceAlsoAfterASnapshot() throws IOException {
    apply(new Put("t", row("old", LiveRow.NEVER)));
    apply(part("a", "b"));
    apply(part("a", "b"));
    restart();
    apply(part("c"));
    assertEquals(List.of("old"), keys());

    assertEquals(new FactsOutcome.LoadDiffers(3), apply(new FinishLoad("t", "l", 4)));
    assertEquals(new FactsOutcome.Rows(3), apply(new FinishLoad("t", "l", 3)));
    assertEquals(List.of("a", "b", "c"), keys());

    // A repeated request must not undo a later change.
    apply(new Delete("t", "a"));
    restart();
    assertEquals(new FactsOutcome.Rows(3), apply(new FinishLoad("t", "l", 3)));
    assertEquals(new FactsOutcome.LoadFinished(), apply(part("d")));
    assertEquals(List.of("b", "c"), keys());
  }

  @Test
  void shouldHideAndThenFreeExpiredRowsAndIdleLoads() {
    apply(new Put("t", row("a", 1000)));
    apply(part("b"));

    assertEquals(true, store.tables().at(999).row("t", "a") instanceof Value.Fields);
    assertEquals(Value.Missing.MISSING, store.tables().at(1000).row("t", "a"));
    store.maintain(600_001, 6);

    assertEquals(0, store.bytes());
  }

  @Test
  void shouldRefuseOnlyGrowthBeyondTheLimit() {
    apply(new Put("t", row("a", LiveRow.NEVER)));
    long full = store.bytes();

    assertEquals(
        new FactsOutcome.TablesFull(List.of()), store.apply(new Put("t", row("b", 5)), full, 6));
    assertEquals(new FactsOutcome.TablesFull(List.of()), store.apply(part("b"), full, 6));
    assertEquals(new FactsOutcome.Rows(1), store.apply(new Put("t", row("a", 5)), full - 1, 6));
    assertNull(store.tables().rows("t").find("b"));
    assertEquals(full, store.bytes());
  }

  @Test
  void shouldCheckAConditionWhenItsChangeIsApplied() {
    LiveRow first = row("a", 1000);
    RowCondition absent = new RowCondition(Optional.empty(), true);
    RowCondition unchanged = new RowCondition(Optional.of(RowCondition.tag(first)), false);

    List<Boolean> applied =
        Stream.of(
                new ChangeIf(absent, 0, new Put("t", first)),
                new ChangeIf(absent, 0, new Put("t", row("a", 5))),
                new ChangeIf(unchanged, 0, new Put("t", row("a", 2000))),
                new ChangeIf(unchanged, 0, new Delete("t", "a")),
                new ChangeIf(absent, 2000, new Put("t", first)),
                new ChangeIf(unchanged, 0, new Delete("t", "a")))
            .map(change -> apply(change) instanceof FactsOutcome.Rows)
            .toList();

    assertEquals(List.of(true, false, true, false, true, true), applied);
    assertEquals(List.of(), keys());
  }

  @Test
  void shouldReplaceOnlyAbandonedLoadsOfTheSameTableFromLevel7() {
    apply(part("a", "b"));
    long full = store.bytes();
    store.maintain(60_000, 7);
    List<LiveRow> rows = part("c").rows();
    FactsOutcome refusal =
        new FactsOutcome.TablesFull(List.of(new FactsOutcome.OpenLoad("t", "l", full, 540_000)));

    assertEquals(refusal, store.apply(new LoadPart("t", "next", rows), full, 6));
    assertEquals(refusal, store.apply(new LoadPart("other", "next", rows), full, 7));
    assertEquals(new FactsOutcome.Rows(1), store.apply(new LoadPart("t", "next", rows), full, 7));
    assertEquals(new FactsOutcome.LoadDiffers(0), apply(new FinishLoad("t", "l", 2)));
  }

  @Test
  void shouldNotTakeAJumpOfTheTimeForIdleness() {
    apply(part("a"));

    store.maintain(86_400_000, 7);
    boolean survived = store.bytes() > 0;
    IntStream.rangeClosed(1, 11)
        .forEach(minute -> store.maintain(86_400_000 + minute * 60_000L, 7));

    assertEquals(List.of(true, 0L), List.of(survived, store.bytes()));
  }

  private FactsOutcome apply(TableCommand command) {
    byte[] entry = FactsCodec.encode(List.of(command), new WireWriter(1024));
    return store.apply((TableCommand) FactsCodec.decode(new WireReader(entry)).getFirst(), ROOM, 7);
  }

  private void restart() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    store.copy().writeTo(out);
    TableStore restored = new TableStore();
    restored.restore(new DataInputStream(new ByteArrayInputStream(out.toByteArray())));
    assertEquals(store.checksum(), restored.checksum());
    assertEquals(store.bytes(), restored.bytes());
    store = restored;
  }

  private List<String> keys() {
    return store.tables().rows("t").after("").map(LiveRow::key).toList();
  }

  private static LoadPart part(String... keys) {
    return new LoadPart("t", "l", Stream.of(keys).map(key -> row(key, LiveRow.NEVER)).toList());
  }

  private static LiveRow row(String key, long expiresAt) {
    return new LiveRow(key, ("{\"k\":\"" + key + "\"}").getBytes(UTF_8), expiresAt);
  }
}
