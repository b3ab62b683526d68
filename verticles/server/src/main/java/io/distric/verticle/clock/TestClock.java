package io.distric.verticle.clock;

import io.distric.api.ProblemCode;
import io.distric.dsl.value.Times;
import io.distric.time.NodeClock;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.facts.FactsSubject;
import io.distric.verticle.node.PendingWork;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Advances the clock of a test node from one timer to the next, and waits between them until all
 * namespaces have done their work. Thread-safe.
 */
public final class TestClock {

  /** Limit for the sum of all advances. It keeps times within the years that formats can show. */
  private static final Duration SKIPPED_MAX = Duration.ofDays(365_000);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);
  private static final long ANSWER_SECONDS_MAX = 30;
  private static final int NAMED_TYPES_MAX = 10;

  private final List<Follower> followers = new CopyOnWriteArrayList<>();
  private final ReentrantLock advancing = new ReentrantLock();

  private record Follower(FactsSubject facts, List<CoordinateVerticle> partitions) {}

  /** Lets a namespace follow the clock until it closes, and returns its route. */
  public Subject add(
      RunningNamespace namespace, FactsSubject facts, List<CoordinateVerticle> partitions) {
    Follower follower = new Follower(facts, List.copyOf(partitions));
    followers.add(follower);
    namespace.resources.add("test clock", () -> followers.remove(follower));
    return () -> List.of(new ClockRoute(this, namespace.config, namespace.reads));
  }

  /**
   * Skips time, and blocks until the work that has become due is done.
   *
   * @param timeout limit in real time
   */
  void advance(NodeClock.Skipping clock, Duration by, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    long deadline = System.nanoTime() + timeout.toNanos();
    if (!advancing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      throw unfinished(Duration.ZERO, by, "another advance is running; wait for its end");
    }
    try {
      if (by.compareTo(SKIPPED_MAX.minusMillis(clock.skippedMillis())) > 0) {
        throw RefusedException.badParameter(
            "a test node can skip at most %d days in total; use a shorter duration, or a new node"
                .formatted(SKIPPED_MAX.toDays()),
            "by");
      }
      skipInSteps(clock, by, deadline);
    } finally {
      advancing.unlock();
    }
  }

  private void skipInSteps(NodeClock.Skipping clock, Duration by, long deadline)
      throws InterruptedException, ExecutionException, TimeoutException {
    long left = by.toMillis();
    while (true) {
      List<PendingWork> work = catchUp();
      // A task can send a message to a partition that has just answered, so all are asked again.
      boolean idle = isIdle(work) && isUnchanged(work, catchUp());
      if (idle && left == 0) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        throw unfinished(by.minusMillis(left), by, obstacle(work));
      }
      if (idle) {
        long step = work.stream().mapToLong(PendingWork::dueInMillis).reduce(left, Math::min);
        clock.skip(step);
        left -= step;
        for (Follower follower : followers) {
          follower.facts().followClock();
        }
      } else {
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  private List<PendingWork> catchUp()
      throws InterruptedException, ExecutionException, TimeoutException {
    List<PendingWork> work = new ArrayList<>();
    for (Follower follower : followers) {
      for (CoordinateVerticle partition : follower.partitions()) {
        work.add(partition.catchUp().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS));
      }
    }
    return work;
  }

  private static boolean isIdle(List<PendingWork> work) {
    return work.stream().allMatch(PendingWork::isIdle);
  }

  private static boolean isUnchanged(List<PendingWork> before, List<PendingWork> after) {
    return isIdle(after) && entries(before) == entries(after);
  }

  private static long entries(List<PendingWork> work) {
    return work.stream().mapToLong(it -> it.state().entries()).sum();
  }

  private static String obstacle(List<PendingWork> work) {
    List<String> types =
        work.stream()
            .flatMap(it -> it.state().tasksByType().keySet().stream())
            .distinct()
            .limit(NAMED_TYPES_MAX)
            .toList();
    String open = types.isEmpty() ? "" : " (open task types: " + String.join(", ", types) + ")";
    if (work.stream().anyMatch(PendingWork::runsTasks)) {
      return "a task is running" + open + "; let it end, or give advance a longer time-out";
    }
    if (work.stream().anyMatch(it -> it.state().readyTasks() > 0)) {
      return "a task waits for a worker" + open + "; start its worker, or cancel its instance";
    }
    return "more timers or runs of schedules are due; pause frequent schedules, or give advance a"
        + " longer time-out";
  }

  private static RefusedException unfinished(Duration skipped, Duration by, String obstacle) {
    return new RefusedException(
        ProblemCode.NOT_POSSIBLE.problem(
            "advance reached its time-out after it had skipped %s of %s, because %s"
                .formatted(Times.spell(skipped), Times.spell(by), obstacle)));
  }
}
