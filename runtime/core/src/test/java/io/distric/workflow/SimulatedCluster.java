package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.dsl.ast.Workflow;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.outcome.RunningQuery;
import io.distric.workflow.state.EngineGauges;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Three replicas with one log. A new leader commits some of the entries that its predecessor has
 * proposed, and the others are lost. Compares the replicas after each entry.
 */
final class SimulatedCluster {

  private static final int REPLICAS = 3;

  final ClusterEvents events = new ClusterEvents();
  final SimulatedPauses pauses;
  final BlockEffects effects;
  final EngineRig rig;

  /** Gets the results of each entry once. */
  Consumer<Applied> observer = _ -> {};

  int leaderChanges;
  private int eventsRead;
  private final Random random;
  private final SimulatedNetwork network;

  private final SimulatedWorkers workers;
  private final List<byte[]> log = new ArrayList<>();
  private final List<EngineGauges> gauges = new ArrayList<>();
  private final List<SimulatedReplica> replicas = new ArrayList<>();
  private final Deque<byte[]> proposed = new ArrayDeque<>();
  private final Map<Long, Proposal> unanswered = new HashMap<>();
  private List<Submitted> queue = new ArrayList<>();
  private SimulatedReplica leader;
  private long leaderClockOffset;

  SimulatedCluster(Random random, SimulatedNetwork network, FlowSketch... flows) {
    this.random = random;
    this.network = network;
    this.rig = new EngineRig(flows);
    this.pauses = new SimulatedPauses(random);
    this.effects = new BlockEffects(rig.workflows.values());
    this.workers = new SimulatedWorkers(random, network, this);
    replicas.add(new SimulatedReplica(rig::newEngine, log, this::onApplied));
    // The second replica has all instances on disk that can move, and the third one has some.
    for (long heapBytesMax : List.of(0L, 64L << 10)) {
      replicas.add(
          new SimulatedReplica(
              () -> EngineRig.newEngine(rig.language(), DiskReplica.disk(heapBytesMax)),
              log,
              this::onApplied));
    }
    leader = replicas.getFirst();
    repeat(20, this::propose);
    repeat(20, this::commit);
    repeat(2000, this::changeLeader);
    repeat(1000, this::resumeAfterRepair);
    replicas.forEach(replica -> repeat(60, () -> step(replica)));
  }

  private record Submitted(Command command, Consumer<Outcome> answer) {}

  private record Proposal(SimulatedReplica leader, List<Submitted> commands) {}

  /** Runs an action at random intervals, whose average is given. */
  private void repeat(int millis, Runnable action) {
    network.after(
        1 + random.nextInt(2 * millis),
        () -> {
          action.run();
          repeat(millis, action);
        });
  }

  /** Receives a command, on the node that leads at this time. */
  void submit(Command command, Consumer<Outcome> answer) {
    queue.add(new Submitted(command, answer));
  }

  /** All workflows, so that each can run the others. */
  ChildWorkflows children() {
    SortedMap<String, Long> versions = new TreeMap<>();
    rig.workflows.keySet().forEach(id -> versions.put(id, 1L));
    return ChildWorkflows.of(versions);
  }

  Workflow workflow(String id) {
    return Objects.requireNonNull(rig.workflows.get(id), id);
  }

  List<SimulatedReplica> replicas() {
    return replicas;
  }

  boolean isIdle() {
    return queue.isEmpty()
        && proposed.isEmpty()
        && leader.engine().gauges().index() == log.size()
        && !leader.engine().pauses().isSpreading()
        && leader.engine().gauges().openInstances() == 0;
  }

  private void resumeAfterRepair() {
    if (!network.isFaulty()) {
      pauses.resumeAll().forEach(resume -> submit(resume, _ -> {}));
    }
  }

  private void propose() {
    List<Command> commands = new ArrayList<>();
    queue.forEach(submitted -> commands.add(submitted.command()));
    EngineGauges state = leader.engine().gauges();
    long now = network.now() + leaderClockOffset;
    if (state.nextTimer() <= Math.max(now, state.now()) || state.readyTasks() > 0) {
      commands.add(new Command.Advance());
    }
    if (commands.isEmpty()) {
      return;
    }
    long seed = random.nextLong();
    Entry entry = new Entry(now, seed, workers.reservations(), definitions(), commands);
    proposed.add(EntryCodec.encode(entry, EntryCodec.FORMAT_2));
    unanswered.put(seed, new Proposal(leader, queue));
    queue = new ArrayList<>();
  }

  private List<Entry.Definition> definitions() {
    return rig.workflows.keySet().stream()
        .filter(id -> !leader.engine().hasDefinition(id, 1) && random.nextInt(4) > 0)
        .map(id -> new Entry.Definition(id, 1, EngineRig.bytes("{}")))
        .toList();
  }

  private void commit() {
    for (int i = random.nextInt(4); i > 0 && !proposed.isEmpty(); i--) {
      log.add(proposed.remove());
    }
  }

  private void step(SimulatedReplica replica) {
    int chance = random.nextInt(20);
    if (chance == 0) {
      replica.takeSnapshot();
    } else if (chance == 1 && replica != leader && network.isFaulty()) {
      restart(replica);
    } else {
      replica.apply(random.nextInt(10));
    }
  }

  private void restart(SimulatedReplica replica) {
    replica.restart();
    unanswered.values().removeIf(proposal -> proposal.leader() == replica);
  }

  private void changeLeader() {
    if (!network.isFaulty()) {
      return;
    }
    for (int i = random.nextInt(proposed.size() + 1); i > 0; i--) {
      log.add(proposed.remove());
    }
    proposed.clear();
    queue.clear();
    if (random.nextBoolean()) {
      restart(leader);
    }
    SimulatedReplica next = replicas.get(random.nextInt(REPLICAS));
    next.applyAll();
    leader = next;
    leaderClockOffset = random.nextInt(-1000, 1000);
    leaderChanges++;
    leader
        .engine()
        .running(RunningQuery.all(leader.engine().gauges().runningSessions()))
        .forEach(this::send);
  }

  private void onApplied(SimulatedReplica replica, int index, Entry entry, Applied applied) {
    assertTrue(index <= gauges.size() + 1, "replicas differ: the first one left out an entry");
    if (replica == replicas.getFirst() && index > eventsRead) {
      events.read(applied);
      effects.read(entry.commands(), applied);
      observer.accept(applied);
      eventsRead = index;
    }
    if (index > gauges.size()) {
      gauges.add(replica.engine().gauges());
      pauses.read(entry, applied, replica.engine());
    }
    assertEquals(
        gauges.get(index - 1), replica.engine().gauges(), () -> "replicas differ: " + entry);
    Proposal proposal = unanswered.get(entry.seed());
    if (proposal != null && proposal.leader() == replica) {
      unanswered.remove(entry.seed());
      for (int i = 0; i < proposal.commands().size(); i++) {
        proposal.commands().get(i).answer().accept(applied.outcomes().get(i));
      }
    }
    if (replica == leader) {
      applied.assignments().forEach(this::send);
    }
  }

  private void send(Assignment assignment) {
    network.send(() -> workers.start(assignment));
  }
}
