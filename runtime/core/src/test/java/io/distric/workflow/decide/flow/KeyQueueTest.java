package io.distric.workflow.decide.flow;

import static io.distric.workflow.decide.StartRig.instance;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Pause;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    rig.world.run(new Command.RetryInstance(two, new Retry.Continue()));
    rig.world.run(new Command.RetryInstance(one, new Retry.Continue()));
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
    rig.world.run(new Command.RetryInstance(one, new Retry.Continue()));
    rig.world.effects.clear();

    // when
    Applied cancelled =
        rig.world.run(new Command.CancelInstance(one, "stop", false, GuardRig.OTTO));
    minutes(1);

    // then
    assertEquals("cancelled", EngineRig.finished(cancelled).status().word());
    assertEquals(List.of("a 3", "b 3"), rig.world.effects);
  }

  @Test
  void shouldUndoTheEarlierRunOfAQueuedRetryThatIsCancelled() {
    // given: the retry repeats all steps, so only the record tells of the first run
    String text =
        """
        rule r { when n is present  run main { n: n } with { key: "k", on_running: "wait" } }
        workflow main {
          foreach each: i in [input.n] { task pay: t.pay { n: i } undo { task back: t.back { n: i } } }
          fail no: "no" after each if input.n == 1
          wait w: 1h after no
        }
        """;
    StartRig queue = new StartRig(text);
    UUID one = instance(queue.send("{'n':1}"));
    queue.send("{'n':2}");
    List<Entry.Definition> next =
        queue.world.nextVersion(text.replace("after no", "after no  on failure { compensate }"));
    queue.world.run(
        new Command.MoveInstance(
            one, next.getFirst().version(), next, GuardRig.OTTO, MoveOptions.NONE));
    queue.world.run(new Command.RetryInstance(one, new Retry.From("each")));

    // when
    queue.world.run(new Command.CancelInstance(one, "stop", false, GuardRig.OTTO));

    // then
    queue.assertRequests("pay 1", "pay 2", "back 1");
  }

  @ParameterizedTest
  @EnumSource(names = {"TASK_TYPE", "INSTANCE"})
  void shouldHoldTheDeadlinesOfAQueueBehindPausedWork(Pause.Kind kind) {
    // given
    Pause.Target type = new Pause.Target(Pause.Kind.TASK_TYPE, "second");
    if (kind == Pause.Kind.TASK_TYPE) {
      rig.world.run(new Command.PauseWork(type, "", "ann"));
    }
    UUID first = instance(rig.send("{'n':1}"));
    UUID second = instance(rig.send("{'n':2}"));
    Pause.Target target = kind == Pause.Kind.TASK_TYPE ? type : Pause.Target.of(first);
    rig.world.run(new Command.PauseWork(target, "", "ann"));
    rig.send("{'n':3}");

    // when: a pause that ends just before the deadline, and one that outlasts it
    minutes(9);
    rig.world.run(new Command.ResumeWork(target));
    rig.world.run(new Command.PauseWork(Pause.Target.of(second), "", "ann"));
    minutes(30);
    rig.world.rig.engine = rig.world.rig.restored();
    rig.world.run(new Command.ResumeWork(Pause.Target.of(second)));
    minutes(3);

    // then
    assertEquals(List.of("a 1", "b 1", "a 2", "b 2", "a 3", "b 3"), rig.world.effects);
    assertEquals(0, rig.world.rig.engine.gauges().deadLetters());
    assertEquals(0, rig.world.rig.engine.pauses().waitingInstances());
  }

  @Test
  void shouldReleaseTheQueueWhenThePausedInstanceIsCancelled() {
    // given
    UUID first = instance(rig.send("{'n':1}"));
    rig.send("{'n':2}");
    rig.send("{'n':3}");
    rig.world.run(new Command.PauseWork(Pause.Target.of(first), "", "ann"));
    int during = rig.world.rig.engine.pauses().waitingInstances();

    // when
    rig.world.run(new Command.CancelInstance(first, "stop", true, GuardRig.OTTO));

    // then
    assertEquals(3, during);
    assertEquals(0, rig.world.rig.engine.pauses().waitingInstances());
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
