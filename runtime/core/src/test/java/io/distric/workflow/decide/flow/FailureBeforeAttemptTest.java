package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The event of a task that cannot start does not name an attempt that has ended before. */
final class FailureBeforeAttemptTest {

  @ParameterizedTest
  @CsvSource({"7, 1 true", "8, 0 false"})
  void shouldNameNoAttemptIfTheUrlIsInvalidInASecondRun(int level, String expected) {
    // given
    String flow =
        """
        workflow main {
          task read: t.read
          task send: http.get { url: "https://example.com/a/${read.result.id}/b" } after read
          fail stop: "no" after send
        }
        """;
    TestWorld world = new TestWorld(flow, level);
    world.reads.put("read", "{'id':'x'}");
    world.start("{}");
    Applied retried =
        world.rig.apply(new Command.RetryInstance(world.instance(), new Retry.From("read")));

    // when
    Applied applied = world.rig.complete(EngineRig.only(retried), "{\"id\":\"..\"}");

    // then
    assertEquals(List.of(expected), failures(applied, "send"));
  }

  @Test
  void shouldNameNoAttemptIfTheInputIsTooLargeInASecondRun() {
    // given
    String flow =
        """
        workflow main {
          task read: t.read
          task send: t.send { text: "%s" } after read
          fail stop: "no" after send
        }
        """
            .formatted("${read.result.id}".repeat(900));
    TestWorld world = new TestWorld(flow);
    world.reads.put("read", "{'id':'x'}");
    world.start("{}");
    Applied retried =
        world.rig.apply(new Command.RetryInstance(world.instance(), new Retry.From("read")));

    // when
    Applied applied =
        world.rig.complete(EngineRig.only(retried), "{\"id\":\"" + "x".repeat(10_000) + "\"}");

    // then
    assertEquals(List.of("0 false"), failures(applied, "send"));
  }

  @Test
  void shouldNameNoAttemptIfTheSecondUndoOfAStepLacksAResult() {
    // given
    String flow =
        """
        workflow main {
          task read: t.read
          task charge: t.charge { n: read.result.n } after read
            undo { task refund: t.refund { id: charge.result.id } }
          wait long: 1d after charge
          %s
        }
        """;
    TestWorld world = new TestWorld(flow.formatted(""));
    world.reads.put("read", "{'n':1}");
    world.failing.put("charge 1", "timeout");
    world.start("{}");
    world.reads.put("read", "{'n':2}");
    world.retry("read");
    var _ = world.move(flow.formatted("on failure { compensate }"));
    Applied cancelled = world.rig.apply(new Command.CancelInstance(world.instance(), "stop"));

    // when
    Applied applied = world.rig.complete(EngineRig.only(cancelled), "{}");

    // then
    assertEquals(List.of("0 false"), failures(applied, "refund"));
  }

  /** Returns the attempt of each failure of a step, and whether it names a worker. */
  private static List<String> failures(Applied applied, String step) {
    return applied.events().stream()
        .filter(Event.TaskChanged.class::isInstance)
        .map(Event.TaskChanged.class::cast)
        .filter(it -> it.step().equals(step) && it.status() == Status.FAILED)
        .map(it -> it.attempt() + " " + (it.worker() != null))
        .toList();
  }
}
