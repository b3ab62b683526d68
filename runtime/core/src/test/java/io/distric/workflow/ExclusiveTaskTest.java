package io.distric.workflow;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an exclusive task starts again only when its last attempt must have ended. */
final class ExclusiveTaskTest {

  private static final long LEASE = 10_000;

  private final EngineRig rig =
      new EngineRig(
          flow("one", task("one").exclusive().timeout(5000).retry(3, 0, 0)),
          flow("both", task("free"), task("one").exclusive()),
          flow("once", task("free"), task("one").exclusive().atMostOnce()));

  @ParameterizedTest
  @CsvSource({"4, 'free one'", "5, free"})
  void shouldWaitForTheLeaseOfALostWorker(int level, String immediately) {
    // given
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(level));
    rig.start("both", "{}");

    // when
    Applied lost = rig.apply(new Command.LoseWorkers(List.of("s1"), LEASE));
    Applied during = rig.advance(LEASE);
    Applied after = rig.advance(2000);

    // then
    assertEquals(List.of(immediately.split(" ")), steps(lost));
    assertEquals(List.of(), steps(during));
    assertEquals(level == 4 ? List.of() : List.of("one"), steps(after));
  }

  @Test
  void shouldWaitAfterATimeoutAndAfterAReleasedAttempt() {
    // given
    Assignment first = only(rig.start("one", "{}"));
    assertTrue(first.exclusive());

    // when
    Applied released = rig.apply(new Command.ReleaseTask(first.task(), 1));
    Assignment second = only(rig.advance(2000));
    Applied timedOut = rig.advance(5000);
    Assignment third = only(rig.advance(2000));
    Applied failed = rig.fail(third, "refused", true);

    // then
    assertEquals(List.of(), steps(released));
    assertEquals(2, second.attempt());
    assertEquals(List.of(second.task()), timedOut.cancellations());
    assertEquals(List.of(), steps(timedOut));
    assertEquals(List.of("one"), steps(failed));
  }

  @Test
  void shouldWaitForACancelledAttemptWhenAnOperatorRetries() {
    // given
    Applied started = rig.start("both", "{}");
    rig.fail(EngineRig.of(started, "free"), "refused", false);

    // when
    Applied retried =
        rig.apply(new Command.RetryInstance(EngineRig.instance(started), new Retry.Continue()));
    Applied early = rig.advance(1999);
    Applied later = rig.advance(1);

    // then
    assertEquals(List.of("free"), steps(retried));
    assertEquals(List.of(), steps(early));
    assertEquals(List.of("one"), steps(later));
  }

  @Test
  void shouldWaitForTheLeaseOfALostWorkerWhenAnOperatorRetriesTwice() {
    // given
    Applied started = rig.start("once", "{}");
    Applied lost = rig.apply(new Command.LoseWorkers(List.of("s1"), LEASE));
    Command retry = new Command.RetryInstance(EngineRig.instance(started), new Retry.Continue());
    rig.fail(EngineRig.only(rig.apply(retry)), "refused", false);

    // when
    Applied retried = rig.apply(retry);
    Applied early = rig.advance(LEASE + 1999);
    Applied later = rig.advance(1);

    // then
    assertEquals(Status.FAILED, EngineRig.finished(lost).status());
    assertEquals(List.of("free"), steps(retried));
    assertEquals(List.of(), steps(early));
    assertEquals(List.of("one"), steps(later));
  }
}
