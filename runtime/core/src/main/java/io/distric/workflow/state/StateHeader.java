package io.distric.workflow.state;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;
import io.distric.protocol.HttpNeeds;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.steps.TaskState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The engine level, the limits and the counters of a state. Their format is fixed, so a new value
 * needs a new {@link StatePart}. Confined to the apply thread.
 */
public final class StateHeader implements StatePart<StateHeader.Change> {

  private final EngineState state;

  /** A change of the limits or of the engine level. */
  sealed interface Change {}

  /** New limits of the engine. */
  public record Configured(EngineLimits limits) implements Change {}

  /**
   * A higher engine level.
   *
   * @param definitions the definitions that get another plan
   * @param instances the open instances that get one of these plans
   */
  public record LevelRaised(
      int level, List<DefinitionTable.Use> definitions, List<InstanceState> instances)
      implements Change {}

  StateHeader(EngineState state) {
    this.state = state;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.HEADER;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Configured(EngineLimits limits) -> state.limits = limits;
      case LevelRaised raised -> raise(raised);
    }
  }

  private void raise(LevelRaised raised) {
    // Connections are the last feature that changes the whole ready queue.
    boolean keepsQueue = state.has(EngineFeature.CONNECTIONS);
    if (!state.has(EngineFeature.READY_TIMES) && EngineFeature.READY_TIMES.isIn(raised.level)) {
      // So far, the times depend on the snapshot from which a replica has started.
      state.readyTimes.clear();
    }
    boolean addsNeeds =
        keepsQueue
            && !state.has(EngineFeature.HTTP_BODIES)
            && EngineFeature.HTTP_BODIES.isIn(raised.level);
    List<ReadyTask> moved = addsNeeds ? withdrawTasksWithHttpNeeds() : List.of();
    state.level = raised.level;
    moved.forEach(it -> state.addTask(it.instance, it.ordinal, it.task));
    state.definitions.level(raised.level, raised.definitions);
    raised.instances.forEach(state::put);
    if (!keepsQueue && state.has(EngineFeature.OLDEST_INSTANCE_FIRST)) {
      state.refillReadyQueue();
    }
  }

  private record ReadyTask(InstanceHeader instance, int ordinal, TaskState task) {}

  /** Takes the tasks out of the ready queue that get another lane with {@link HttpNeeds}. */
  private List<ReadyTask> withdrawTasksWithHttpNeeds() {
    List<ReadyTask> found = new ArrayList<>();
    for (InstanceState open :
        state.instances.withPlan(
            plan -> Arrays.stream(plan.nodes).anyMatch(StateHeader::hasHttpNeeds))) {
      for (PlanNode node : open.header.plan.nodes) {
        TaskState task = open.tasks.get(node.ordinal());
        if (task != null && task.stage() == TaskState.Stage.READY && hasHttpNeeds(node)) {
          found.add(new ReadyTask(open.header, node.ordinal(), task));
        }
      }
    }
    found.sort(Comparator.comparingLong(it -> it.task.mark()));
    found.forEach(it -> state.removeTask(it.instance, it.ordinal, it.task));
    state.ready.retract(
        found.stream().map(it -> it.task.mark()).collect(Collectors.toCollection(TreeSet::new)));
    return found;
  }

  private static boolean hasHttpNeeds(PlanNode node) {
    return node.work() instanceof PlanNode.RunTask task
        && !Collections.disjoint(task.references().needs(), HttpNeeds.FEATURES);
  }

  @Override
  public Copy copy() {
    WireWriter out = new WireWriter(512);
    out.varint(state.level);
    out.raw(state.slots, 0, EngineState.SLOTS);
    state.limits.writeTo(out);
    out.varint(state.index);
    out.signed(state.now);
    out.varint(state.nextSequence);
    out.varint(state.nextPosition);
    out.varint(state.entries);
    out.i64(state.hash);
    out.flag(state.dedup.salted());
    out.i64(state.dedup.salt());
    byte[] bytes = out.toByteArray();
    return new Copy(1, snapshot -> snapshot.block.raw(bytes, 0, bytes.length));
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = snapshot.next();
    state.level = snapshot.level();
    state.definitions.level(state.level, List.of());
    state.slots = in.take(EngineState.SLOTS);
    state.limits = EngineLimits.readFrom(in);
    state.index = in.varint();
    state.now = in.signed();
    state.nextSequence = in.varint();
    state.nextPosition = in.varint();
    state.entries = in.varint();
    state.hash = in.i64();
    boolean salted = in.flag();
    long salt = in.i64();
    if (salted) {
      state.dedup.salt(salt);
    }
  }
}
