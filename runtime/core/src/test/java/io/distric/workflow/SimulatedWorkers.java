package io.distric.workflow;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.protocol.Assignment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Workers that end tasks with random results, and restart at random. */
final class SimulatedWorkers {

  private static final int WORKERS = 3;
  private static final int SLOTS = 4;
  private static final int TASK_MILLIS_MAX = 300;

  private final Random random;
  private final SimulatedNetwork network;
  private final SimulatedCluster cluster;
  private final List<String> sessions = new ArrayList<>();
  private final Set<String> started = new HashSet<>();
  private int restarts;

  SimulatedWorkers(Random random, SimulatedNetwork network, SimulatedCluster cluster) {
    this.random = random;
    this.network = network;
    this.cluster = cluster;
    for (int i = 0; i < WORKERS; i++) {
      sessions.add("w" + i);
    }
  }

  List<Entry.SlotReservation> reservations() {
    return sessions.stream()
        .map(session -> new Entry.SlotReservation(session, session, List.of(), SLOTS))
        .toList();
  }

  /** Receives an assignment. A worker starts each attempt once. */
  void start(Assignment assignment) {
    if (sessions.contains(assignment.session())
        && started.add(assignment.task() + "/" + assignment.attempt())) {
      network.after(random.nextInt(TASK_MILLIS_MAX), () -> end(assignment));
    }
  }

  private void end(Assignment assignment) {
    if (!sessions.contains(assignment.session())) {
      return;
    }
    if (network.isFaulty() && random.nextInt(100) == 0) {
      restart(assignment.session());
      return;
    }
    new SimulatedRequest(network, cluster, report(assignment), _ -> {}).send();
  }

  private void restart(String session) {
    sessions.remove(session);
    sessions.add(session + "-" + restarts++);
    Command lost = new Command.LoseWorkers(List.of(session), 0);
    new SimulatedRequest(network, cluster, lost, _ -> {}).send();
  }

  private Command report(Assignment assignment) {
    return switch (random.nextInt(10)) {
      case 0 -> failure(assignment, true);
      case 1 -> failure(assignment, false);
      case 2 -> new Command.ReleaseTask(assignment.task(), assignment.attempt());
      default -> EngineRig.completion(assignment, "{\"n\":" + random.nextInt(3) + "}");
    };
  }

  private static Command failure(Assignment assignment, boolean retryable) {
    return new Command.FailTask(
        assignment.task(), assignment.attempt(), "broken", "by chance", retryable);
  }
}
