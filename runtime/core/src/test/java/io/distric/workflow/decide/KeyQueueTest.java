package io.distric.workflow.decide;

import static io.distric.workflow.decide.StartRig.instance;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.workflow.EngineRig;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Retries and pauses in the queue of a business key. */
final class KeyQueueTest {
  private static final String RULES =
      """
      rule r { when n is present  run main { n: n } with { key: "k", on_running: "wait", deadline: 10m } }
      workflow main {
        task a: first { n: input.n }
        task b: second { n: input.n } after a
        wait w: 1m after b
      }
      """;

  private final StartRig rig = new StartRig(RULES);

  @Test
  void shouldContinueQueuedRetriesInTheOrderOfTheirCreation() {
    // given
    UUID one = failed(1);
    UUID two = failed(2);
    rig.send("{'n':3}");
    rig.send("{'n':4}");
    rig.world.effects.clear();

    // when
    rig.world.run(new Command.RetryInstance(two, null));
    rig.world.run(new Command.RetryInstance(one, null));
    rig.world.rig.engine = rig.world.rig.restored();
    List<String> queued = List.copyOf(rig.world.effects);
    minutes(3);

    // then
    assertEquals(List.of(), queued);
    assertEquals(List.of("b 1", "b 2", "a 4", "b 4"), rig.world.effects);
  }

  @Test
  void shouldCancelAQueuedRetryAndKeepTheQueueGoing() {
    // given
    UUID one = failed(1);
    rig.send("{'n':2}");
    rig.send("{'n':3}");
    rig.world.run(new Command.RetryInstance(one, null));
    rig.world.effects.clear();

    // when
    Applied cancelled =
        rig.world.run(new Command.CancelInstance(one, "stop", false, GuardRig.OTTO));
    minutes(1);

    // then
    assertEquals("cancelled", EngineRig.finished(cancelled).status().word());
    assertEquals(List.of("a 3", "b 3"), rig.world.effects);
  }

  private UUID failed(int n) {
    rig.world.failing.put("b " + n, "no_luck");
    UUID id = instance(rig.send("{'n':" + n + "}"));
    rig.world.failing.clear();
    return id;
  }

  private void minutes(int count) {
    for (int i = 0; i < count; i++) {
      rig.world.advance(StartRig.MINUTE);
    }
  }
}
