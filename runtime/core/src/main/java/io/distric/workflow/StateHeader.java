package io.distric.workflow;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;
import io.distric.command.TaggedFields;
import io.distric.command.TaskOwners;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;

/**
 * The engine level, the limits and the counters of a state. Their format is fixed, so a new value
 * needs a new {@link StatePart}. Confined to the apply thread.
 */
final class StateHeader implements StatePart<StateHeader.Change> {

  private final EngineState state;

  /** A change of the limits or of the engine level. */
  sealed interface Change {}

  private record Configured(EngineLimits limits) implements Change {}

  /**
   * A higher engine level.
   *
   * @param definitions the definitions that get another plan
   * @param instances the open instances that get one of these plans
   */
  private record LevelRaised(
      int level, List<DefinitionTable.Use> definitions, List<InstanceState> instances)
      implements Change {}

  StateHeader(EngineState state) {
    this.state = state;
  }

  void configure(Decision decision, EngineLimits limits) {
    decision.change(this, new Configured(Objects.requireNonNull(limits)));
  }

  /** Gives open instances the plans of the new level, as a replica has them after a restart. */
  @SuppressWarnings("ReferenceEquality") // a plan that does not depend on the level stays the same
  void raiseLevel(Decision decision, int level) {
    if (level <= state.level) {
      return;
    }
    SortedMap<DefinitionTable.Key, DefinitionTable.Use> plans = state.definitions.plansAt(level);
    List<InstanceState> instances = new ArrayList<>();
    for (InstanceState open : state.instances.all()) {
      // A valid plan is the same at all levels that have nested instances.
      if (open.header.nesting != null) {
        continue;
      }
      WorkflowPlan old = open.header.plan;
      DefinitionTable.Use use = plans.get(new DefinitionTable.Key(old.workflow, old.version));
      if (use != null && use.plan != null && use.plan != old) {
        instances.add(open.with(open.header.movedTo(use.plan, TaggedFields.NONE, false)));
      }
    }
    decision.change(this, new LevelRaised(level, List.copyOf(plans.values()), instances));
    if (EngineFeature.TASK_OWNERS.isIn(level) && !state.has(EngineFeature.TASK_OWNERS)) {
      markOwnTaskTypes(decision);
    }
  }

  /** Workflows of older releases cannot mean the built-in tasks that begin with this level. */
  private void markOwnTaskTypes(Decision decision) {
    if (state.level == EngineFeature.LEVEL_MIN && state.definitions.size() == 0) {
      // The partition is new.
      return;
    }
    Set<String> used = state.definitions.taskTypes();
    TaskOwners.TYPES.stream()
        .filter(used::contains)
        .forEach(type -> decision.change(state.values, TaskOwners.mark(type, true)));
    decision.change(state.values, TaskOwners.undecided(true));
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
    // Connections are the last feature that changes the ready queue.
    boolean keepsQueue = state.has(EngineFeature.CONNECTIONS);
    state.level = raised.level;
    state.definitions.level(raised.level, raised.definitions);
    for (InstanceState next : raised.instances) {
      // The timer belongs to the old header.
      state.timers.remove(Objects.requireNonNull(state.instances.get(next.high, next.low)).header);
      state.put(next);
    }
    if (!keepsQueue && state.has(EngineFeature.OLDEST_INSTANCE_FIRST)) {
      state.refillReadyQueue();
    }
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
    return new Copy(1, snapshot -> snapshot.raw(bytes));
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = snapshot.next();
    state.level = in.varintIn(EngineFeature.LEVEL_MIN, Integer.MAX_VALUE);
    if (state.level > snapshot.levelMax) {
      throw new DamagedBytesException(
          UnknownLevelException.message(state.level, snapshot.levelMax));
    }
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
