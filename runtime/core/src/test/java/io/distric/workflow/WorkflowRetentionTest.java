package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.command.EntryCodec;
import io.distric.command.WorkflowRetention;
import io.distric.workflow.outcome.Outcome;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which records get the option {@code retention} of a workflow. */
final class WorkflowRetentionTest {

  @Test
  void shouldGiveLoopsAndChildWorkflowsAtMostTheRetentionOfTheirParent() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              defaults { retention: 10s }
              foreach each: i in [1] { task t: a.t }
              workflow a: shorter
              workflow b: longer
              workflow c: plain
              workflow d: alone with { detached: true }
            }
            workflow shorter { defaults { retention: 5s }  task t: a.t }
            workflow longer { defaults { retention: 1d }  task t: a.t }
            workflow plain { task t: a.t }
            workflow alone { task t: a.t }
            """);

    // when
    world.start("{}");

    // then
    assertEquals(
        Set.of(
            "main 10000",
            "shorter 5000",
            "longer 10000",
            "plain 10000",
            "alone " + WorkflowRetention.NONE),
        retentions(world));
  }

  @Test
  void shouldNotShortenTheRetentionByAMove() {
    // given
    TestWorld world = new TestWorld("workflow main { wait w: 1m }");
    world.start("{}");

    // when
    Outcome first = world.move("workflow main { defaults { retention: 1s }  wait w: 1m }");
    Outcome second = world.move("workflow main { defaults { retention: 2s }  wait w: 1m }");

    // then
    assertEquals(List.of(Outcome.Done.DONE, Outcome.Done.DONE), List.of(first, second));
    assertEquals(WorkflowRetention.NONE, world.rig.engine.retentionOf(world.instance()));
    assertEquals(WorkflowRetention.NONE, world.rig.restored().retentionOf(world.instance()));
  }

  @Test
  void shouldUseTheVersionInWhichAnInstanceEnds() {
    // given
    TestWorld world = new TestWorld("workflow main { defaults { retention: 1s }  wait w: 1m }");
    world.start("{}");
    long before = world.rig.engine.retentionOf(world.instance());

    // when
    var _ = world.move("workflow main { defaults { retention: 2s }  wait w: 1m }");

    // then
    assertEquals(
        List.of(1000L, 2000L), List.of(before, world.rig.engine.retentionOf(world.instance())));
  }

  private static Set<String> retentions(TestWorld world) {
    Set<String> found = new TreeSet<>();
    PartitionEngine engine = new PartitionEngine(0, world.rig.language());
    for (int i = 0; i < world.rig.log.size(); i++) {
      ByteBuffer entry = ByteBuffer.wrap(world.rig.log.get(i));
      for (InstanceRecord ended : engine.apply(i + 1, EntryCodec.decode(entry)).finished()) {
        found.add(ended.workflow() + " " + WorkflowRetention.of(ended.fields()));
      }
    }
    return found;
  }
}
