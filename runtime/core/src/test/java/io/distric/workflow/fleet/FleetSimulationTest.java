package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaskLimit;
import io.distric.placement.StandardStrategies;
import io.distric.placement.WorkerIndex;
import io.distric.placement.WorkerLoads;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.outcome.RunningQuery;
import io.distric.workflow.state.EngineGauges;
import io.distric.workflow.state.steps.UnendedAttempt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the engine and the placement against workers that stop, crash, are cut off, ignore
 * cancellations and differ in their versions, while leaders change. Each real start is checked
 * against what really runs.
 */
final class FleetSimulationTest {

  private static final String CATALOG =
"""
rule r { when flow == "pinned" run pinned { host: host, millis: millis, kind: kind, limit: limit } }
rule k { when flow == "keyed" run keyed { key: key, millis: millis, kind: kind, limit: limit } with { fair: host } }
rule l { when flow == "limited" run limited { millis: millis, kind: kind, limit: limit } }
rule m { when flow == "mail" run mail { millis: millis } }
rule p { when flow == "pay" run pay { millis: millis, kind: kind, limit: limit } }
workflow pinned {
  task a: job { host: input.host, key: input.host, max: 1, millis: input.millis, kind: input.kind } with {
    locality: require(host: input.host), concurrency: { key: input.host, max: 1 }, timeout: 1s * input.limit
  }
}
workflow keyed {
  task a: job { key: input.key, max: 2, millis: input.millis, kind: input.kind } with {
    concurrency: { key: input.key, max: 2 }, timeout: 1s * input.limit, retry: { attempts: 2 }
  }
}
workflow limited {
  task a: limited { alone: instance.id, millis: input.millis, kind: input.kind } with {
    exclusive: true, timeout: 1s * input.limit, retry: { attempts: 2, backoff: fixed(0s) }
  }
}
workflow mail {
  task a: mail { millis: input.millis, lang: "de" }
  task b: mail { millis: input.millis }
}
workflow pay {
  task charge: job { alone: instance.id, millis: input.millis, kind: input.kind } with { timeout: 1s * input.limit }
    undo { task refund: job { after: instance.id, millis: 100 } with { timeout: 1m } }
  on failure { compensate }
}
""";
  private static final List<String> FLOWS = List.of("pinned", "keyed", "limited", "mail", "pay");
  private static final int LIMITED_MAX = 3;
  private static final long TICK = 100;
  private static final int MESSAGES = 120;
  private static final int TICKS_MAX = 20_000;
  private static final AtomicLong SEEDS = new AtomicLong(Seed.get());

  private final long seed = SEEDS.getAndIncrement();
  private final Random random = new Random(seed);
  private final StartRig starts = new StartRig(CATALOG);
  private final EngineRig rig = starts.world.rig;
  private final List<SimulatedWorker> workers =
      IntStream.range(0, 4).mapToObj(i -> new SimulatedWorker("h" + i, i % 2 == 0)).toList();

  /** The kind of each instance that nobody has cancelled. */
  private final Map<UUID, String> kinds = new LinkedHashMap<>();

  private final Map<UUID, InstanceRecord> ended = new HashMap<>();

  /** The workers that are cut off, with the times at which they stop their tasks. */
  private final Map<SimulatedWorker, Long> cut = new LinkedHashMap<>();

  private WorkerLoads loads = new WorkerLoads(StandardStrategies.LEAST_LOADED);
  private int sent;

  /** The payments whose charge has begun, and whose refund has not. */
  private final Set<UUID> charged = new HashSet<>();

  static IntStream runs() {
    return IntStream.range(0, Cases.of(3, 60));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldKeepAllConstraintsAndFailNoHealthyTask(int run) {
    // given
    System.out.println("FleetSimulationTest run " + run + ", seed " + seed);
    rig.diskLanguage = null;
    rig.reservations = List.of();
    rig.apply(
        FleetRig.usualLimits(),
        new Command.LimitTasks("limited", new TaskLimit(0, 1, LIMITED_MAX), 1));

    // when
    for (int tick = 0; tick < TICKS_MAX && !isDone(); tick++) {
      tick(tick);
    }

    // then
    assertTrue(isDone(), () -> "seed " + seed + ": " + EngineRig.open(rig.engine));
    kinds.forEach(
        (id, kind) -> {
          Event.Failure error = ended.get(id).error();
          String expected =
              Map.of("healthy", "", "stubborn", "timeout", "poison", "worker_lost").get(kind);
          assertEquals(expected, error == null ? "" : error.code(), "seed " + seed + ": " + error);
        });
    charged.forEach(
        id ->
            assertEquals(Status.COMPLETED, ended.get(id).status(), "seed " + seed + ": no refund"));
    assertTrue(rig.engine.gauges().demands().startable().isEmpty());
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.restored()));
  }

  private boolean isDone() {
    EngineGauges state = rig.engine.gauges();
    return sent == MESSAGES && state.openInstances() == 0 && state.unended().values().isEmpty();
  }

  private void tick(int tick) {
    rig.now += TICK;
    List<Command> commands = new ArrayList<>(List.of(new Command.Advance()));
    if (tick == 50) {
      SimulatedWorker unlucky = workers.get(random.nextInt(workers.size()));
      cut.put(unlucky, rig.now + FleetRig.LEASE);
      unlucky.awayUntil = rig.now + FleetRig.LEASE + 3000;
    }
    workers.forEach(worker -> work(worker, commands));
    if (random.nextInt(100) == 0 && !kinds.isEmpty()) {
      UUID victim = List.copyOf(kinds.keySet()).get(random.nextInt(kinds.size()));
      kinds.remove(victim);
      commands.add(new Command.CancelInstance(victim, "chance"));
    }
    String kind = sent < MESSAGES && random.nextInt(3) == 0 ? addMessage(commands) : null;
    boolean changesLeader = random.nextInt(150) == 0;
    Applied applied = apply(commands, changesLeader);
    if (kind != null) {
      kinds.put(((Outcome.Accepted) applied.outcomes().getLast()).instances().getFirst(), kind);
    }
    applied.finished().forEach(record -> ended.put(record.id(), record));
    if (changesLeader) {
      // The orders of the last entry are lost with the old leader.
      loads = new WorkerLoads(StandardStrategies.LEAST_LOADED);
      workers.forEach(this::offer);
      Set<String> sessions = rig.engine.gauges().runningSessions();
      List<Assignment> running = rig.engine.running(RunningQuery.all(sessions));
      assertEquals(
          running.stream().map(Assignment::task).toList(), rig.engine.runningIds(sessions));
      running.forEach(this::deliver);
    } else {
      applied.cancellations().forEach(loads::cancelled);
      applied.assignments().forEach(this::deliver);
    }
    for (UnendedAttempt attempt : rig.engine.gauges().unended().values()) {
      reached(attempt.worker().session()).ifPresent(worker -> worker.awaitEnd(attempt.id()));
    }
  }

  private String addMessage(List<Command> commands) {
    sent++;
    String flow = FLOWS.get(random.nextInt(FLOWS.size()));
    int luck = flow.equals("mail") ? 99 : random.nextInt(100);
    String kind = luck < 3 ? "poison" : luck < 15 ? "stubborn" : "healthy";
    long millis =
        kind.equals("stubborn") ? 5000 + random.nextInt(3000) : 100 + random.nextInt(2000);
    // A healthy task must outlast the lease of a worker that is cut off.
    int limit = kind.equals("stubborn") ? 3 : 60;
    commands.add(
        starts.message(
            "{'flow':'%s','kind':'%s','millis':%d,'host':'h%d','key':'k%d','limit':%d}"
                .formatted(flow, kind, millis, random.nextInt(4), random.nextInt(3), limit)));
    return kind;
  }

  private void work(SimulatedWorker worker, List<Command> commands) {
    if (cut.containsKey(worker)) {
      if (cut.get(worker) <= rig.now) {
        cut.remove(worker);
        lose(worker, commands);
      }
      return;
    }
    if (sent < MESSAGES && worker.awayUntil <= rig.now && random.nextInt(150) == 0) {
      stop(worker, commands);
      return;
    }
    if (!worker.work(rig.now)) {
      worker.awayUntil = rig.now + 300 + random.nextInt(2000);
      lose(worker, commands);
    }
    for (Command report : worker.reports) {
      if (report instanceof Command.CompleteTask done) {
        loads.completed(done.task(), done.attempt(), 0);
      } else if (report instanceof Command.ReleaseTask released) {
        loads.refused(released.task(), released.attempt());
      }
    }
    commands.addAll(worker.reports);
    worker.reports.clear();
    offer(worker);
  }

  /** Stops a worker in an orderly way, and cancels some of its instances before they run again. */
  private void stop(SimulatedWorker worker, List<Command> commands) {
    worker.handBack();
    List<Command> reports = List.copyOf(worker.reports);
    for (SimulatedWorker.Run run : worker.runs) {
      if (random.nextBoolean() && kinds.remove(run.task.instance()) != null) {
        commands.add(new Command.CancelInstance(run.task.instance(), "chance"));
      }
    }
    worker.awayUntil = rig.now + 300 + random.nextInt(2000);
    lose(worker, commands);
    commands.addAll(0, reports);
  }

  private void lose(SimulatedWorker worker, List<Command> commands) {
    commands.addFirst(new Command.LoseWorkers(List.of(worker.session()), FleetRig.LEASE));
    loads.leave(worker.session());
    worker.die();
    worker.boot++;
  }

  private void offer(SimulatedWorker worker) {
    if (worker.awayUntil <= rig.now) {
      loads.offer(
          worker.name,
          worker.session(),
          SimulatedWorker.SLOTS,
          Map.of("host", worker.name),
          worker.slots());
    }
  }

  /** Applies an entry. A new leader does so with a state that it has restored from a snapshot. */
  private Applied apply(List<Command> commands, boolean changesLeader) {
    EngineGauges state = rig.engine.gauges();
    WorkerIndex index = loads.index();
    // Without a worker of the new version, its tasks would rightly fail at the old ones.
    boolean hasNew = workers.stream().anyMatch(it -> it.isNew && it.awayUntil <= rig.now);
    List<Entry.SlotReservation> reserved =
        loads.reserve(
            state.plainTasks() + commands.size(),
            state.demands().forWorkers(index.labels(), index::ignoresLabels, index.disputed()),
            hasNew ? 1000 : 0);
    rig.reservations = reserved.stream().map(it -> it.withLease(FleetRig.LEASE)).toList();
    PartitionEngine next = changesLeader ? rig.restored() : rig.engine;
    Applied applied = rig.apply(commands.toArray(Command[]::new));
    if (changesLeader) {
      rig.applyRest(next, rig.log.size() - 1);
      assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(next));
      rig.engine = next;
    }
    loads.release(reserved);
    return applied;
  }

  private Optional<SimulatedWorker> reached(String session) {
    return workers.stream()
        .filter(it -> it.session().equals(session) && it.awayUntil <= rig.now)
        .findFirst();
  }

  private void deliver(Assignment task) {
    loads.started(
        task.task(), task.attempt(), task.session(), task.type(), false, TaskReferences.NONE);
    SimulatedWorker worker = reached(task.session()).orElse(null);
    SimulatedWorker.Run run = worker == null ? null : worker.start(task, rig.now);
    if (worker == null || run == null) {
      return;
    }
    if (task.step().equals("charge")) {
      charged.add(task.instance());
    } else if (task.step().equals("refund")) {
      charged.remove(task.instance());
    }
    String where = "seed " + seed + ": " + run.input + " on " + worker.name;
    assertTrue(Set.of("", worker.name).contains(run.get("host")), where);
    assertTrue(worker.isNew || run.get("lang").isEmpty(), where);
    assertTrue(count(it -> it.task.type().equals("limited")) <= LIMITED_MAX, where);
    if (!run.get("key").isEmpty()) {
      assertTrue(
          count(it -> it.get("key").equals(run.get("key"))) <= Long.parseLong(run.get("max")),
          where);
    }
    if (task.type().equals("limited")) {
      assertEquals(1, count(it -> it.get("alone").equals(run.get("alone"))), where);
    }
    if (!run.get("after").isEmpty()) {
      assertEquals(
          0, count(it -> it.get("alone").equals(run.get("after")) && it.endsAt > rig.now), where);
    }
  }

  private long count(Predicate<SimulatedWorker.Run> test) {
    return workers.stream().flatMap(worker -> worker.runs.stream()).filter(test).count();
  }
}
