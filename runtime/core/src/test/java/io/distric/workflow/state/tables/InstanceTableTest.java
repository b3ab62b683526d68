package io.distric.workflow.state.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.qa.random.Seed;
import io.distric.workflow.EngineRig;
import io.distric.workflow.FlowSketch;
import io.distric.workflow.plan.PlanBuilder;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskStates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InstanceTableTest {

  private final EngineRig rig = new EngineRig(FlowSketch.flow("f"));
  private final WorkflowPlan plan =
      PlanBuilder.build(
          new Entry.Definition("f", 1, EngineRig.bytes("{}")),
          rig.language(),
          EngineFeature.LEVEL_MAX);
  private byte[] input = {};

  @Test
  void shouldBehaveLikeAMapAndNotChangeItsCopies() {
    // given
    Random random = new Random(Seed.get());
    InstanceTable table = new InstanceTable();
    TreeMap<UUID, InstanceState> model = new TreeMap<>();

    // when, then
    for (int i = 0; i < 50_000; i++) {
      UUID id = new UUID(0, random.nextInt(1000));
      if (random.nextInt(i < 25_000 ? 3 : 5) > 1) {
        table.remove(id.getMostSignificantBits(), id.getLeastSignificantBits());
        model.remove(id);
      } else {
        InstanceState state = state(id);
        table.put(state);
        model.put(id, state);
      }
      UUID any = new UUID(0, random.nextInt(1000));
      assertSame(
          model.get(any), table.get(any.getMostSignificantBits(), any.getLeastSignificantBits()));
      assertEquals(model.size(), table.size());
    }
    InstanceTable.Copy copy = table.copy();
    List<UUID> ids = new ArrayList<>(model.keySet());
    ids.forEach(id -> table.remove(0, id.getLeastSignificantBits()));
    assertEquals(0, table.size());
    for (UUID id : ids) {
      assertSame(model.get(id), copy.get(id));
    }
    assertEquals(model.size(), copy.inOrder().count());
    assertNull(copy.get(new UUID(7, 7)));
  }

  @Test
  void shouldNotChangeACopyWhenTheTableChanges() {
    // given
    InstanceTable table = new InstanceTable();
    List<UUID> ids = IntStream.range(0, 3000).mapToObj(i -> new UUID(0, i)).toList();
    ids.subList(0, 2000).forEach(id -> table.put(state(id)));
    InstanceTable.Copy copy = table.copy();
    List<InstanceState> before = copy.inOrder().toList();

    // when
    ids.subList(0, 500).forEach(id -> table.remove(0, id.getLeastSignificantBits()));
    ids.subList(500, 3000).forEach(id -> table.put(state(id)));

    // then
    assertEquals(before, copy.inOrder().toList());
    before.forEach(state -> assertSame(state, copy.get(state.header.id())));
    assertEquals(2500, table.inHeap().size());
    assertNull(copy.get(ids.getLast()));
  }

  @Test
  void shouldReturnTimersInTheOrderOfTheirTimes() {
    // given
    Random random = new Random(Seed.get());
    InstanceTable table = new InstanceTable();
    TimerHeap heap = new TimerHeap(table);
    TreeMap<UUID, InstanceState> model = new TreeMap<>();

    // when, then
    for (int i = 0; i < 20_000; i++) {
      UUID id = new UUID(0, random.nextInt(300));
      InstanceState known = model.get(id);
      if (known != null && random.nextInt(3) == 0) {
        table.remove(0, id.getLeastSignificantBits());
        heap.remove(known.header);
        model.remove(id);
      } else {
        InstanceState state = due(known, id, random);
        table.put(state);
        heap.set(state.header, state.due());
        model.put(id, state);
      }
      long next =
          model.values().stream().mapToLong(InstanceState::due).min().orElse(Long.MAX_VALUE);
      assertEquals(next, heap.next());
    }
  }

  @Test
  void shouldReadNoSecondCopyOfALargeInstanceThatIsInUse(@TempDir Path dir) throws IOException {
    try (InstanceFiles files = InstanceFiles.open(dir, 1 << 20)) {
      // given: the cache has room for one of them
      input = EngineRig.bytes('"' + "x".repeat(300_000) + '"');
      InstanceStore store = new InstanceStore(new InstanceDisk(files, 1 << 20));
      List<StoredInstance> stored =
          store.write(List.of(state(new UUID(1, 0)), state(new UUID(2, 0))));

      // when
      List<InstanceState> inUse = stored.stream().map(store::get).toList();

      // then
      assertSame(inUse.getFirst(), store.get(stored.getFirst()));
      assertSame(inUse.getLast(), store.get(stored.getLast()));
    }
  }

  private InstanceState state(UUID id) {
    return new InstanceState(
        header(id, Long.MAX_VALUE),
        Phase.MAIN,
        false,
        null,
        -1,
        0,
        TaskStates.none(0),
        List.of(),
        AttemptHistory.NONE,
        null);
  }

  /** Returns the instance with a task whose timer has another time, or which has no timer. */
  private InstanceState due(InstanceState known, UUID id, Random random) {
    InstanceHeader header = known == null ? header(id, random.nextInt(5000)) : known.header;
    TaskState.Stage stage =
        random.nextBoolean() ? TaskState.Stage.WAITING : TaskState.Stage.COMPLETED;
    TaskState task =
        new TaskState(
            stage, 1, 0, 0, 0, 0, random.nextInt(5000), null, 0, 0, null, null, null, null);
    Phase phase = random.nextBoolean() ? Phase.MAIN : Phase.ON_FAILURE;
    return new InstanceState(
        header,
        phase,
        false,
        null,
        -1,
        0,
        TaskStates.of(new TaskState[] {task}),
        List.of(),
        AttemptHistory.NONE,
        null);
  }

  private InstanceHeader header(UUID id, long deadline) {
    return new InstanceHeader(
        id,
        0,
        plan,
        "m",
        "r",
        input,
        null,
        Options.NONE,
        null,
        0,
        0,
        deadline,
        TaggedFields.NONE,
        null,
        KeyHistory.NONE);
  }
}
