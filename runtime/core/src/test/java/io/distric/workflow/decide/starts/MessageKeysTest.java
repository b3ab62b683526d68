package io.distric.workflow.decide.starts;

import static io.distric.workflow.decide.StartRig.MINUTE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.StartRig;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the idempotency keys of instances whose runs have a start key. */
final class MessageKeysTest {

  private static final int LEVEL = EngineFeature.LEVEL_MAX;
  private static final String PAY = "workflow main { task pay: shop.call }";
  private static final String BATCH = "key: 1, batch: { quiet: 1m }";
  private static final String POSTPONE = "key: 1, on_running: \"postpone\", delay: 1m";
  private static final String GENERATED = "generated";

  @Test
  void shouldNameThePlaceOfEachTask() {
    // given
    StartRig rig =
        new StartRig(
            """
            rule r { run main {} }
            workflow main {
              task pay: shop.call
              foreach each: n in [5, 6] { task ship: shop.call { n: n } }
            }
            """);

    // when
    send(rig, "a");

    // then
    assertEquals(
        Set.of("a:pay", "a:each:0:ship", "a:each:1:ship"), Set.copyOf(rig.world.keys.values()));
  }

  @Test
  void shouldKeepTheKeyOfADelayedStart() {
    assertEquals("a:pay", key(LEVEL, "delay: 1m", "a"));
  }

  @Test
  void shouldUseTheIdOfTheTaskWithoutAStartKey() {
    assertTrue(isTaskId(key(LEVEL, "delay: 1m", GENERATED)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay: 1m", BATCH, POSTPONE})
  void shouldIgnoreStartKeysAtOlderLevels(String options) {
    assertTrue(isTaskId(key(7, options, "a", "b")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay: 1m", BATCH, POSTPONE})
  void shouldPreferTheKeyOfTheRule(String options) {
    assertEquals("own:pay", key(LEVEL, options + ", idempotency_key: \"own\"", "a", "b"));
  }

  @Test
  void shouldGiveOnlyBatchesWithTheSameItemsTheSameKey() {
    // when
    List<String> keys =
        Stream.of("a", "a b", "a c", "b a", "c b", "a b c", "a b d", "a generated")
            .map(items -> key(LEVEL, BATCH, items.split(" ", -1)))
            .toList();

    // then
    assertEquals(keys.size(), Set.copyOf(keys).size(), keys::toString);
    assertEquals(keys.get(5), key(LEVEL, BATCH, "a", "b", "c"));
  }

  @Test
  void shouldGiveAPostponedStartTheKeyOfItsLastMessage() {
    assertEquals("b:pay", key(LEVEL, POSTPONE, "a", "b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {BATCH, POSTPONE})
  void shouldChangeTheKeyWithTheInputAlsoForGeneratedIds(String options) {
    // The engines of these tests give their first instances the same id, as a restored one does.
    assertEquals(key(LEVEL, options, GENERATED), key(LEVEL, options, GENERATED));
    assertNotEquals(key(LEVEL, options, GENERATED), key(LEVEL, options, GENERATED, GENERATED));
  }

  /** Sends a message for each start key to a new engine, and returns the key of the last task. */
  private static String key(int level, String options, String... startKeys) {
    StartRig rig = new StartRig("rule r { run main {} with { " + options + " } }\n" + PAY, level);
    for (String startKey : startKeys) {
      send(rig, startKey);
    }
    rig.world.advance(MINUTE);
    return String.valueOf(rig.world.keys.get("pay"));
  }

  private static void send(StartRig rig, String startKey) {
    Command.Run run = assertDoesNotThrow(() -> rig.runs(TestWorld.json("{}"))).getFirst();
    Command.Run keyed = startKey.equals(GENERATED) ? run : run.with(Field.START_KEY, startKey);
    String id = "m" + rig.world.rig.log.size();
    rig.send(EngineRig.message("client", id, List.of(keyed), List.of()));
  }

  private static boolean isTaskId(String key) {
    return key.matches("[0-9a-f-]{36}");
  }
}
