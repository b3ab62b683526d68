package io.distric.conformance;

import io.distric.client.model.Status;
import io.distric.client.model.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Workers that crash, and workers of two versions. */
final class FleetCases {

  static final List<Case> ALL =
      List.of(
          new Case("crash", "only the task that crashes the worker fails", FleetCases::crash),
          new Case("versions", "a task runs on a worker that accepts it", FleetCases::versions));

  private static final int CRASH_CODE = 9;
  private static final int CRASHES_MAX = 10;
  private static final long HEALTHY_MILLIS = 400;
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int RUNS_PER_VERSION = 4;

  private FleetCases() {}

  private static void crash(Trial trial) {
    trial.proxy().stopLingering();
    // The healthy task does not mark the ends of lost attempts, so the trial gets other marks.
    String file = trial.lane().newFile().toString();
    Run run = trial.start(Workflow.CRASH, Map.of("file", file, "millis", HEALTHY_MILLIS));
    ChildProcess worker = Objects.requireNonNull(trial.lane().process());
    for (int crashes = 1; crashesBeforeEnd(worker, run); crashes++) {
      Expect.equal("the exit code", CRASH_CODE, worker.awaitExit());
      Expect.that(crashes <= CRASHES_MAX, "at most " + CRASHES_MAX + " crashes", crashes);
      worker = trial.lane().restart();
    }
    List<Task> tasks = run.instance().get().tasks();
    Expect.equal("the number of tasks", 2, tasks.size());
    for (Task task : tasks) {
      if (task.step().equals("work")) {
        Expect.that(
            task.error().filter(error -> error.code().equals("worker_lost")).isPresent(),
            "that the crashing task fails with worker_lost",
            task);
      } else {
        Expect.that(
            task.status() == Status.COMPLETED, "that the healthy task completes", task.error());
      }
    }
  }

  /** Waits until the worker or the workflow ends. */
  private static boolean crashesBeforeEnd(ChildProcess worker, Run run) {
    Expect.soon(
        "the worker crashes, or the workflow ends",
        () -> {
          Expect.during(POLL, () -> {});
          return !worker.isAlive() || run.instance().get().completedAt().isPresent();
        });
    return run.instance().get().completedAt().isEmpty();
  }

  private static void versions(Trial trial) {
    try (Lane other = trial.suite().newLane(trial.lane().program())) {
      Trial second = new Trial(trial.suite(), other);
      // In its zone, the second worker gets no tasks of other cases.
      second.startWorker(
          Map.of(
              "CONFORMANCE_VERSION",
              "2",
              "DISTRIC_WORKER_LABELS",
              "lane=" + trial.lane().name(),
              "DISTRIC_WORKER_ZONE",
              "south"));
      trial.worker();
      second.awaitConnected();
      List<Run> older = start(trial, Workflow.FIRST_VERSION);
      List<Run> newer = start(trial, Workflow.SECOND_VERSION);
      older.forEach(run -> Expect.equal("the result", Map.of("version", 1L), run.result()));
      newer.forEach(run -> Expect.equal("the result", Map.of("version", 2L), run.result()));
    }
  }

  private static List<Run> start(Trial trial, Workflow workflow) {
    return Stream.generate(() -> trial.start(workflow, Map.of("to", "ada", "lang", "en")))
        .limit(RUNS_PER_VERSION)
        .toList();
  }
}
