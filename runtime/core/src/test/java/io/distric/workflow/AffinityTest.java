package io.distric.workflow;

import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which workers the tasks with an affinity get. */
final class AffinityTest {

  private static final String KEY = new TaskDemand("core.noop", null, "", true).key();

  private final EngineRig rig =
      new EngineRig(flow("own", task("own").affinity(path("input.user"))), flow("f", task("a")));

  @Test
  void shouldUseTheSameWorkerForTheSameAffinity() {
    // given
    Set<String> ofOne = new TreeSet<>();
    Set<String> ofAll = new TreeSet<>();

    // when
    for (int i = 0; i < 40; i++) {
      ofAll.add(workers("own", "{\"user\":" + i + "}", i % 4).getFirst());
      ofOne.add(workers("own", "{\"user\":\"x\"}", i % 4).getFirst());
    }

    // then
    assertEquals(1, ofOne.size(), ofOne::toString);
    assertEquals(4, ofAll.size(), ofAll::toString);
  }

  @Test
  void shouldUseAnotherWorkerIfThePreferredOneIsFull() {
    // given
    rig.reservations = List.of();
    rig.start("own", "{\"user\":1}");
    rig.start("own", "{\"user\":1}");

    // when
    List<String> workers = workers("own", "{\"user\":1}", 0);

    // then
    assertEquals(3, workers.size());
    assertEquals(3, Set.copyOf(workers).size(), workers::toString);
  }

  @Test
  void shouldUseTheAffinityOfTheRule() {
    // given
    rig.reservations = List.of();
    TaggedFields fields = TaggedFields.NONE.with(TaggedFields.Field.AFFINITY, "x");
    Command.Run run = new Command.Run("rule", "f", 1, EngineRig.bytes("{}"), Options.NONE, fields);

    // when
    Applied plain = rig.apply(EngineRig.message("client", "m", List.of(run), List.of()));
    String worker = assign(0).getFirst();

    // then
    assertEquals(List.of(), steps(plain));
    assertEquals(workers("own", "{\"user\":\"x\"}", 3).getFirst(), worker);
    assertTrue(rig.engine.gauges().specialDemands().isEmpty());
  }

  @Test
  void shouldDecideLikeARestartedReplicaAfterTheEngineLevelWasRaised() {
    // given
    rig.engine = new PartitionEngine(0, rig.language());
    rig.reservations = List.of();
    rig.apply(new Command.RaiseLevel(EngineFeature.TASK_AFFINITY.level() - 1));
    rig.start("own", "{\"user\":1}");
    rig.apply(new Command.RaiseLevel(EngineFeature.TASK_AFFINITY.level()));
    PartitionEngine restarted = rig.restored();

    // when
    List<String> workers = workers("own", "{\"user\":1}", 0);

    // then
    assertEquals(2, workers.size());
    rig.applyRest(restarted, rig.log.size() - 2);
  }

  /** Starts a workflow, and returns the workers of all tasks that waited. */
  private List<String> workers(String workflow, String input, int shift) {
    rig.reservations = List.of();
    rig.start(workflow, input);
    return assign(shift);
  }

  /** Offers one slot of each of four workers, in an order that depends on the shift. */
  private List<String> assign(int shift) {
    List<Entry.SlotReservation> reservations = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String worker = "w" + (i + shift) % 4;
      reservations.add(new Entry.SlotReservation(worker, worker + "/1", List.of(KEY), 1));
    }
    rig.reservations = reservations;
    return rig.apply(new Command.Advance()).assignments().stream().map(Assignment::worker).toList();
  }
}
