package io.distric.workflow.decide.starts;

import static io.distric.workflow.decide.StartRig.MINUTE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.state.KeyOrigin;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which {@link KeyOrigin} data gets by an upgrade, and what a change affects. */
final class ChosenKeysTest {

  private static final String BATCH = "key: 1, batch: { quiet: 1m }";
  private static final String POSTPONE = "key: 1, on_running: \"postpone\", delay: 1m";
  private static final String UUID_TEXT = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
  private static final String PAY = "workflow main { task pay: shop.call }";

  private static final String NESTED =
      """
      workflow main {
        task pay: shop.call
        foreach each: n in [5, 6] after pay { task ship: shop.call { n: n } }
        workflow leg: seat after each
      }
      workflow seat {
        task take: shop.call undo { task free: shop.call }
        task book: shop.call after take undo { task drop: shop.call }
        on failure { compensate }
      }
      """;

  @ParameterizedTest
  @CsvSource({"1, MESSAGE", "2, INSTANCE", "7, INSTANCE", "8, MESSAGE"})
  void shouldChooseByTheLevelOfTheDataInTheEntryThatRaisesIt(int level, KeyOrigin expected) {
    // given
    StartRig rig = rig(PAY, "priority: 1", level);

    // when
    Command raise = new Command.RaiseLevel(9);
    Applied applied = rig.world.rig.apply(raise, message(rig, "a"));

    // then
    assertEquals(expected, KeyOrigin.of(9, rig.world.rig.restored().values()));
    String key = applied.assignments().getFirst().idempotencyKey();
    assertTrue(key.matches(expected == KeyOrigin.INSTANCE ? UUID_TEXT : "a:pay"), key);
  }

  @Test
  void shouldTakeTheLowestLevelForANewClusterAlsoIfItHasHadInstances() {
    // given
    StartRig rig = rig(PAY, "priority: 1", 1);
    rig.send(message(rig, "a"));

    // when
    rig.world.run(new Command.RaiseLevel(9));

    // then
    assertEquals(KeyOrigin.MESSAGE, KeyOrigin.of(9, rig.world.rig.engine.values()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"priority: 1", "delay: 1m", BATCH, POSTPONE, "idempotency_key: \"own\""})
  void shouldGiveTheKeysOfLevel7(String options) {
    assertEquals(keysOfAFailureAndItsRetry(options, 7), keysOfAFailureAndItsRetry(options, 9));
  }

  /** The ids of instances are replaced, and those of tasks keep their last digits. */
  private static Map<String, String> keysOfAFailureAndItsRetry(String options, int level) {
    StartRig rig = rig(NESTED, options, 7);
    rig.world.run(new Command.RaiseLevel(level));
    rig.world.failing.put("book", "declined");
    UUID id = StartRig.instance(rig.send(message(rig, "a")));
    if (options.startsWith("key")) {
      rig.send(message(rig, "b"));
    }
    rig.world.advance(MINUTE);
    Map<String, String> keys = new TreeMap<>(rig.world.keys);
    rig.world.failing.clear();
    rig.world.run(new Command.RetryInstance(id, Retry.from(null)));
    rig.world.keys.forEach((request, key) -> keys.put("retry " + request, key));
    keys.replaceAll((_, key) -> key.replace(id.toString().substring(0, 32), "ID"));
    assertEquals("completed", rig.world.record(id).status().word());
    return keys;
  }

  @Test
  void shouldGiveEachAcceptedMessageNewKeys() {
    // given
    StartRig rig = rig(PAY, "priority: 1", 9);
    rig.world.run(KeyOrigin.INSTANCE.toCommand());

    // when
    rig.send(message(rig, "a"));
    String first = key(rig);
    rig.send(message(rig, "a"));

    // then
    assertTrue(first.matches(UUID_TEXT), first);
    assertNotEquals(first, key(rig));
  }

  @ParameterizedTest
  @ValueSource(strings = {BATCH, POSTPONE})
  void shouldKeepTheChoiceOfADelayedStartThatGetsFurtherMessages(String options) {
    // given
    String unchanged = afterChange(options, KeyOrigin.MESSAGE, KeyOrigin.MESSAGE).getFirst();

    // when
    List<String> toInstance = afterChange(options, KeyOrigin.MESSAGE, KeyOrigin.INSTANCE);
    List<String> toMessage = afterChange(options, KeyOrigin.INSTANCE, KeyOrigin.MESSAGE);

    // then
    assertEquals(unchanged, toInstance.getFirst());
    assertTrue(toInstance.getLast().matches(UUID_TEXT), toInstance::toString);
    assertTrue(toMessage.getFirst().matches(UUID_TEXT), toMessage::toString);
    assertEquals("d:pay", toMessage.getLast());
  }

  @ParameterizedTest
  @ValueSource(strings = {BATCH, POSTPONE})
  void shouldKeepTheKeysOfADelayedStartFromBeforeTheUpgrade(String options) {
    // given
    String unchanged = afterUpgrade(options, 8, KeyOrigin.MESSAGE);

    // when
    String ofLevel7 = afterUpgrade(options, 7, KeyOrigin.MESSAGE);
    String ofLevel8 = afterUpgrade(options, 8, KeyOrigin.INSTANCE);

    // then
    assertTrue(ofLevel7.matches(UUID_TEXT), ofLevel7);
    assertTrue(ofLevel8.endsWith(":pay"), ofLevel8);
    assertEquals(unchanged, ofLevel8);
  }

  private static String afterUpgrade(String options, int level, KeyOrigin chosen) {
    StartRig rig = rig(PAY, options, level);
    rig.send(message(rig, "a"));
    rig.world.run(new Command.RaiseLevel(9));
    rig.world.run(chosen.toCommand());
    rig.send(message(rig, "b"));
    rig.world.advance(MINUTE);
    return key(rig);
  }

  /** Returns the key of a start that has begun before a change, and that of the next start. */
  private static List<String> afterChange(String options, KeyOrigin before, KeyOrigin after) {
    StartRig rig = rig(PAY, options, 9);
    rig.world.run(before.toCommand());
    rig.send(message(rig, "a"));
    rig.world.run(after.toCommand());
    rig.send(message(rig, "b"));
    rig.send(message(rig, "c"));
    rig.world.advance(MINUTE);
    String open = key(rig);
    rig.send(message(rig, "d"));
    rig.world.advance(MINUTE);
    return List.of(open, key(rig));
  }

  private static StartRig rig(String workflows, String options, int level) {
    return new StartRig("rule r { run main {} with { " + options + " } }\n" + workflows, level);
  }

  private static Command message(StartRig rig, String startKey) {
    Command.Run run = assertDoesNotThrow(() -> rig.runs(TestWorld.json("{}"))).getFirst();
    Map<String, Long> children = new TreeMap<>();
    rig.world.rig.workflows.keySet().forEach(id -> children.put(id, 1L));
    run =
        run.with(Field.START_KEY, startKey)
            .with(Field.CHILD_WORKFLOWS, ChildWorkflows.of(children).toText());
    return EngineRig.message("client", "m" + rig.world.rig.log.size(), List.of(run), List.of());
  }

  private static String key(StartRig rig) {
    return String.valueOf(rig.world.keys.get("pay"));
  }
}
