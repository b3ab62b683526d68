package io.distric.workflow.plan;

import static io.distric.workflow.SignalRig.signal;
import static io.distric.workflow.SignalRig.statuses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.command.Command;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class DeclaredKeyTest {

  private static final String KEYED =
      """
      workflow main {
        input { id?: int, shop: string = "de" }
        configuration { sign: "-" }
        key input.shop + configuration.sign + text(input.id)
        wait answer: signal("go")
      }
      """;

  @Test
  void shouldComputeTheKeyFromTheInputWithItsDefaults() {
    // given
    TestWorld world = new TestWorld(KEYED);

    // when
    world.start("{'id':7}");

    // then
    assertEquals(world.instance(), world.rig.restored().withKey("main", "de-7"));
  }

  @Test
  void shouldPreferTheKeyOfTheStart() {
    // given
    SignalRig rig = new SignalRig("workflow main { key \"own\"  wait answer: signal(\"go\") }");

    // when
    UUID instance = EngineRig.instance(rig.start("given"));

    // then
    assertEquals(instance, rig.world.rig.engine.withKey("main", "given"));
    assertNull(rig.world.rig.engine.withKey("main", "own"));
  }

  @Test
  void shouldApplyTheLimitOfTheRuleToTheKeyOfTheWorkflow() {
    // given
    SignalRig rig = new SignalRig(KEYED);
    TaggedFields skip = TaggedFields.NONE.with(TaggedFields.Field.KEY_LIMIT, "skip 1");
    List<Command.Run> runs =
        List.of(new Command.Run("rule", "main", 1, TestWorld.json("{'id':7}"), Options.NONE, skip));
    UUID first = EngineRig.instance(rig.world.run(rig.message(runs)));

    // when
    UUID second = EngineRig.instance(rig.world.run(rig.message(runs)));

    // then
    assertEquals(first, second);
  }

  @Test
  void shouldSignalChildWorkflowsByTheirKeysUntilTheyEnd() {
    // given
    SignalRig rig =
        new SignalRig(
            """
            workflow main {
              key "batch"
              foreach each: id in input.ids { workflow one: order { id: id } }
              wait close: signal("close") after each
              on failure { compensate }
            }
            workflow order {
              key input.id
              foreach once: n in [1] { wait shipping: signal("shipped") }
              task mail: mail.send { id: input.id } after once undo { task sorry: mail.send {} }
            }
            """);
    assertEquals(List.of("kept"), statuses(rig.send(shipped("b", 1000))));
    rig.world.start("{'ids':['a','b']}");

    // when
    Applied applied = rig.send(shipped("a", 0));

    // then: both have completed, and stay in the state for a compensation
    assertEquals(List.of("delivered"), statuses(applied));
    assertEquals(List.of("mail a", "mail b"), rig.world.effects);
    assertEquals(List.of("unmatched"), statuses(rig.send(shipped("a", 0))));
    assertEquals(List.of("delivered"), statuses(rig.send(signal("close", "batch", "{}", 0))));
    assertEquals(0, rig.world.rig.engine.gauges().openInstances());
  }

  private static RuleSignal shipped(String key, long keepMillis) {
    return new RuleSignal(
        "rule", "order", "shipped", key, TestWorld.json("{}"), keepMillis, Reach.ONE);
  }
}
