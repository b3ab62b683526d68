package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Entry;
import io.distric.workflow.RestartLosses;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.MoveEffect;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The restart of an instance from an older release does not know its undone keys. */
final class ReusedKeysTest {

  @ParameterizedTest
  @CsvSource({"false, true, 1", "false, false, 0", "true, true, 0"})
  void shouldDoubtOnlyAnOwnKeyOfAnOldInstance(boolean isNew, boolean hasKey, int doubts) {
    // given
    String workflow =
        """
        workflow main {
          task pay: bank.pay %s undo { task back: bank.back }
          task ship: shop.ship after pay
          on failure { compensate }
        }
        """
            .formatted(hasKey ? "with { idempotency_key: \"k\" }" : "");
    TestWorld world = isNew ? TestWorld.upgraded(workflow) : new TestWorld(workflow, 12);
    world.failing.put("ship", "declined");
    world.start("{}");
    List<Entry.Definition> definitions =
        List.of(new Entry.Definition("main", 1, TestWorld.json("{}")));

    // when
    List<MoveEffect> effects =
        new RestartLosses(world.end(), definitions, world.rig.language()).reusedKeys(false);

    // then
    assertEquals(List.of("pay", "ship", "back"), world.requests);
    assertEquals(doubts, effects.size(), effects::toString);
  }
}
