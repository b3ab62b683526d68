package io.distric.membership.simulation;

import io.distric.config.GossipConfig;
import io.distric.membership.MemberEvent;
import io.distric.membership.swim.MemberSummary;
import java.util.ArrayList;
import java.util.List;

/** Runs a plan until all members know the same cluster again. */
public final class SimulationRun {

  private static final long SETTLE_MILLIS = 5_000;
  private static final long CHECK_MILLIS = 1_000;
  private static final long POLL_MILLIS = 100;
  private static final long AGREE_MILLIS_MAX = 180_000;
  private static final double MILLIS_PER_HOUR = 3_600_000;

  private final SimulationPlan plan;
  private final SimulationResult outcome;
  private final Simulation simulation;
  private final Invariants invariants;
  private final EventChecker checker;
  private final ScenarioScript script;

  private SimulationRun(SimulationPlan plan, SimulationResult outcome) {
    this.plan = plan;
    this.outcome = outcome;
    GossipConfig config = plan.flavor().config(plan.config(), plan.members());
    simulation =
        new Simulation(
            config, plan.flavor().variant(), plan.coordinators(), plan.seed(), this::raised);
    simulation.network().quality(plan.quality());
    invariants = new Invariants(simulation, config.packetBytesMax());
    checker = new EventChecker(simulation, outcome, invariants, plan.members());
    script = new ScenarioScript(plan, simulation, checker);
  }

  /** Runs a plan several times with successive seeds. */
  public static SimulationResult of(SimulationPlan plan, int runs) {
    SimulationResult outcome = new SimulationResult();
    for (int i = 0; i < runs; i++) {
      new SimulationRun(plan.seeded(plan.seed() + i), outcome).run();
    }
    return outcome;
  }

  /** Runs the plan, and adds its results to the outcome. */
  private void run() {
    simulation.addAcquainted(script.acquainted());
    simulation.runUntil(SETTLE_MILLIS);
    Traffic before = simulation.traffic();
    long end = script.begin();
    while (simulation.now() < end && !over()) {
      pass(Math.min(CHECK_MILLIS, end - simulation.now()));
    }
    outcome.traffic.add(simulation.traffic().since(before));
    script.finish();
    agree();
    checker.finish();
    outcome.runs++;
    outcome.breachCount += invariants.count();
    for (String breach : invariants.breaches()) {
      outcome.breaches.add(
          "%s, seed %d, %s".formatted(plan.scenario().word(), plan.seed(), breach));
    }
  }

  /**
   * Whether the run can stop early. Scenarios that only kill members end when all others know it.
   */
  private boolean over() {
    boolean deaths = plan.scenario() == Scenario.CRASH || plan.scenario() == Scenario.MASS_KILL;
    return deaths && checker.allDetected();
  }

  private void raised(long now, int member, MemberEvent event) {
    checker.raised(now, member, event);
  }

  private void pass(long milliseconds) {
    simulation.runUntil(simulation.now() + milliseconds);
    checker.look(simulation.now());
    int up = 0;
    for (int member = 0; member < simulation.size(); member++) {
      if (simulation.up(member)) {
        up++;
        invariants.look(simulation.now(), member, outcome);
      }
    }
    outcome.memberHours += up * milliseconds / MILLIS_PER_HOUR;
  }

  private void agree() {
    long since = simulation.now();
    while (!agreed()) {
      if (simulation.now() - since > AGREE_MILLIS_MAX) {
        invariants.disagree(simulation.now(), simulation.now() - since);
        return;
      }
      pass(POLL_MILLIS);
    }
    outcome.agreedAfter.add(simulation.now() - since);
  }

  /** Whether all running members know the same cluster, which consists of them. */
  private boolean agreed() {
    List<MemberSummary> running = new ArrayList<>();
    for (int member = 0; member < simulation.size(); member++) {
      if (simulation.paused(member)) {
        return false;
      }
      if (simulation.up(member)) {
        running.add(simulation.machine(member).summary());
      }
    }
    return running.stream()
        .allMatch(it -> it.live() == running.size() && it.digest() == running.getFirst().digest());
  }
}
