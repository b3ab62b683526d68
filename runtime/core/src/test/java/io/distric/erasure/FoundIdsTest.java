package io.distric.erasure;

import static io.distric.command.Erasure.Kind.LABEL;
import static io.distric.command.TaggedFields.NONE;
import static io.distric.workflow.TestWorld.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Erasure;
import io.distric.command.MessageSignals;
import io.distric.command.Reach;
import io.distric.erasure.copies.Erased;
import io.distric.erasure.copies.Mentions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two rigs get the same first messages, so that one is a backup of the other. */
final class FoundIdsTest {

  private static final String WORKFLOWS =
      """
      workflow order { key input.id  labels { customer: input.customer }  wait paid: signal("paid") }
      """;

  @TempDir private Path folder;
  private ErasureRig original;
  private ErasureRig backup;

  @BeforeEach
  void open() throws IOException {
    original = new ErasureRig(folder.resolve("original"), WORKFLOWS);
    backup = new ErasureRig(folder.resolve("backup"), WORKFLOWS);
  }

  @AfterEach
  void close() throws IOException {
    original.close();
    backup.close();
  }

  @Test
  void shouldEraseOnlyTheKeptSignalsThatTheCustomerHasTaken() throws Exception {
    // given: of three signals of a message, one stays kept, and one reaches another customer
    signal("m1", "own", "taken", "waiting");
    original.start("m2", "order", "{'id':'own','customer':'c-7'}");
    original.start("m3", "order", "{'id':'taken','customer':'c-8'}");

    // when
    Findings found = eraseInBoth();

    // then
    assertEquals(Set.of(List.of("shop", "m1")), found.messages());
    assertFalse(backup.state().contains("for-own"));
    assertTrue(backup.state().contains("for-taken"));
    assertTrue(backup.state().contains("for-waiting"));
  }

  @Test
  void shouldEraseAKeptSignalWhoseEventsTheOriginalHasLost() throws Exception {
    // given: the backup also has a key that another customer has used
    signal(List.of(backup), "m1", "own");
    signal(List.of(backup), "m2", "other");
    backup.start("m3", "order", "{'id':'shared','customer':'c-8'}");
    signal(List.of(backup), "m4", "shared");
    signal(List.of(backup), "m5", "shared");
    original.now = backup.now;
    original.start("m6", "order", "{'id':'own','customer':'c-7'}");
    original.start("m7", "order", "{'id':'shared','customer':'c-7'}");

    // when
    Findings found = eraseInBoth();

    // then
    assertEquals(Set.of(List.of("shop", "m1")), found.messages());
    assertFalse(backup.state().contains("for-own"));
    assertTrue(backup.state().contains("for-other"));
    assertTrue(backup.state().contains("for-shared"));
  }

  @Test
  void shouldFindTheMentionsOfDataThatTheBackupLacks() throws Exception {
    // given
    signal("m1", "own");
    UUID order = original.start("m2", "order", "{'id':'own','customer':'c-7'}");
    Eraser eraser = original.eraser(LABEL, "customer", "c-7");

    // when
    Mentions mentions =
        new Mentions(eraser.erasure(), Erased.NOTHING.with(eraser.search(false).hashes()));

    // then
    assertTrue(Stream.of("cancel " + order, "own", "m1").allMatch(mentions::isIn));
    assertFalse(Stream.of("cancel " + new UUID(1, 1), "other").anyMatch(mentions::isIn));
  }

  @Test
  void shouldKeepTheStoredFormAndDependOnTheKey() {
    // given
    FoundIds.Builder ids = new FoundIds.Builder(erasure("key"));
    ids.add(FoundIds.Kind.MESSAGE, List.of("shop", "m1"));

    // when
    byte[] stored = ids.build().toBytes();

    // then
    assertEquals("84381c7cda30a29c", HexFormat.of().formatHex(stored));
    assertTrue(read("key", stored).has(FoundIds.Kind.MESSAGE, List.of("shop", "m1")));
    assertFalse(read("key", stored).has(FoundIds.Kind.MESSAGE, List.of("sho", "pm1")));
    assertFalse(read("other", stored).has(FoundIds.Kind.MESSAGE, List.of("shop", "m1")));
  }

  private static FoundIds read(String key, byte[] stored) {
    return FoundIds.read(erasure(key), List.of(stored));
  }

  private static Erasure erasure(String key) {
    return Erasure.of("e", LABEL, "customer", "c-7", key, 1);
  }

  private void signal(String id, String... keys) {
    signal(List.of(original, backup), id, keys);
  }

  private static void signal(List<ErasureRig> rigs, String id, String... keys) {
    List<MessageSignals.RuleSignal> signals =
        Stream.of(keys)
            .map(
                key ->
                    new MessageSignals.RuleSignal(
                        "rule", "order", "paid", key, json("'for-" + key + "'"), 60_000, Reach.ONE))
            .toList();
    for (ErasureRig rig : rigs) {
      rig.send(id, new MessageSignals(signals, List.of(), 1 << 20).addTo(NONE));
    }
  }

  private Findings eraseInBoth() throws Exception {
    Eraser first = original.eraser(LABEL, "customer", "c-7");
    FoundIds ids = first.search(false).hashes();
    Eraser.Log log = backup.eraser(LABEL, "customer", "c-7").log();
    Eraser again = new Eraser(backup.data, first.erasure(), first.subject(), ids, log);
    Findings found = again.endOpen();
    again.erase(found);
    return found;
  }
}
