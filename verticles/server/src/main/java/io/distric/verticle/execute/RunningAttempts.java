package io.distric.verticle.execute;

import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.task.run.AttemptLog;
import io.distric.telemetry.TaskSpan;
import io.distric.tracing.LogIds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task attempts that run on threads or wait for a response, by task. Interrupts them when they
 * are cancelled or exceed their time limit. Confined to the worker's context.
 */
final class RunningAttempts {

  private static final Logger LOG = LoggerFactory.getLogger(RunningAttempts.class);

  /** An attempt that still runs this long after its time limit ignores interrupts. */
  private static final Duration STUCK = Duration.ofSeconds(5);

  /** The slots alone limit the memory of inputs up to this length. */
  private static final int SHORT_INPUT_BYTES = 4 << 10;

  private final Map<UUID, Attempt> running = new HashMap<>();

  /** The interrupted attempts whose threads have not returned, also those that were removed. */
  private final Map<AttemptId, Attempt> interrupted = new HashMap<>();

  /** The running attempts, the earliest time limit first. */
  private final TreeSet<Attempt> byDeadline =
      new TreeSet<>(
          (a, b) -> {
            int order = Long.signum(a.deadlineNanos - b.deadlineNanos);
            return order == 0 ? a.assignment.task().compareTo(b.assignment.task()) : order;
          });

  private final Map<String, Integer> byType = new HashMap<>();
  private final Map<String, Integer> isolatedByType = new HashMap<>();
  private final AtomicInteger stuck = new AtomicInteger();
  private final AtomicInteger attached = new AtomicInteger();
  private final Consumer<Attempt> onAbandoned;
  private final InputMemory<Attempt> longInputs = new InputMemory<>();

  /** Creates an empty set for tasks that log nothing. */
  RunningAttempts() {
    this(attempt -> {});
  }

  /**
   * Creates an empty set.
   *
   * @param onAbandoned is called once for an attempt that is cancelled, replaced or overdue
   */
  RunningAttempts(Consumer<Attempt> onAbandoned) {
    this.onAbandoned = onAbandoned;
  }

  /** An attempt that starts when the object is created. */
  static final class Attempt {
    private final Assignment assignment;
    private final long startNanos = System.nanoTime();
    private final TaskSpan span = TaskSpan.open();
    private final AttemptLog log = new AttemptLog();
    private final long deadlineNanos;
    private @Nullable Thread thread;
    private @Nullable Future<?> response;
    private boolean stopped;
    private boolean stuck;
    private boolean abandoned;
    private boolean reported;
    private boolean awaited;
    private boolean detached;
    private long interruptedNanos;

    /**
     * Starts an attempt.
     *
     * @param deadlineNanos end of its time limit, by {@link System#nanoTime}
     */
    Attempt(Assignment assignment, long deadlineNanos) {
      this.assignment = assignment;
      this.deadlineNanos = deadlineNanos;
    }

    Assignment assignment() {
      return assignment;
    }

    AttemptId id() {
      return new AttemptId(assignment.task(), assignment.attempt());
    }

    /** Whether the leader has asked for the end of the attempt. */
    boolean isAwaited() {
      return awaited;
    }

    /** Time of the start, by {@link System#nanoTime}. */
    long startNanos() {
      return startNanos;
    }

    /** Tracing span that ends with the attempt. */
    TaskSpan span() {
      return span;
    }

    /** Records that the report of the attempt is on its way. */
    void reported() {
      reported = true;
    }

    boolean isReported() {
      return reported;
    }

    AttemptLog log() {
      return log;
    }

    /** Records that the attempt outlives the worker, which so never hands it back. */
    void setDetached(boolean outlives) {
      detached = outlives;
    }

    void runsOn(Thread runner) {
      thread = runner;
      if (stopped) {
        runner.interrupt();
      }
    }

    /** Sets the response that an interrupt cancels. */
    void waitsFor(Future<?> awaitedResponse) {
      response = awaitedResponse;
    }
  }

  int size() {
    return running.size();
  }

  /** Number of running attempts that would end with the worker. Any thread. */
  int attached() {
    return attached.get();
  }

  /** Number of running attempts of a task type. */
  int size(String type) {
    return byType.getOrDefault(type, 0);
  }

  /** Number of running attempts of a task type that ask for isolation. */
  int isolated(String type) {
    return isolatedByType.getOrDefault(type, 0);
  }

  /** Whether the input of another attempt fits. It does while the others are below a maximum. */
  boolean hasRoomFor(Assignment assignment, LongSupplier bytesMax) {
    return assignment.input().length <= SHORT_INPUT_BYTES
        || longInputs.isBelow(bytesMax.getAsLong());
  }

  /** Number of attempts that ignore interrupts after their time limit. Any thread. */
  int stuck() {
    return stuck.get();
  }

  /**
   * Returns the number of attempts of each task type that have ignored an interrupt for a while.
   *
   * @param nanos present time, by {@link System#nanoTime}
   */
  Map<String, Integer> stuckByType(long nanos) {
    return interrupted.values().stream()
        .filter(attempt -> nanos - attempt.interruptedNanos >= STUCK.toNanos())
        .collect(Collectors.toMap(attempt -> attempt.assignment.type(), _ -> 1, Integer::sum));
  }

  /** Whether this attempt is running already, because its assignment was sent twice. */
  boolean contains(Assignment assignment) {
    return find(new AttemptId(assignment.task(), assignment.attempt())) != null;
  }

  /** Whether an attempt runs, and has not been interrupted. */
  boolean isRunning(Attempt attempt) {
    return !attempt.abandoned && attempt.equals(running.get(attempt.assignment.task()));
  }

  /** Returns an attempt whose thread has not returned. */
  @Nullable Attempt find(AttemptId id) {
    Attempt attempt = running.get(id.task());
    return attempt != null && attempt.assignment.attempt() == id.attempt()
        ? attempt
        : interrupted.get(id);
  }

  /** Adds an attempt, and interrupts an older attempt of the same task. */
  void add(Attempt attempt) {
    Attempt older = running.put(attempt.assignment.task(), attempt);
    if (older != null) {
      abandon(older);
      uncount(older);
    }
    count(attempt, 1);
    byDeadline.add(attempt);
  }

  /** Removes an attempt whose thread has returned. Returns false if it was removed before. */
  boolean remove(Attempt attempt) {
    interrupted.remove(attempt.id());
    return removeRunning(attempt);
  }

  private boolean removeRunning(Attempt attempt) {
    boolean known = running.remove(attempt.assignment.task(), attempt);
    if (known) {
      uncount(attempt);
    }
    return known;
  }

  private void uncount(Attempt attempt) {
    byDeadline.remove(attempt);
    count(attempt, -1);
    if (attempt.stuck) {
      stuck.decrementAndGet();
    }
  }

  private void count(Attempt attempt, int change) {
    Assignment assignment = attempt.assignment;
    attached.addAndGet(attempt.detached ? 0 : change);
    byType.merge(assignment.type(), change, Integer::sum);
    if (change < 0) {
      longInputs.remove(attempt);
    } else if (assignment.input().length > SHORT_INPUT_BYTES) {
      longInputs.add(attempt, assignment.input());
    }
    if (assignment.isolation() != null) {
      isolatedByType.merge(assignment.type(), change, Integer::sum);
    }
  }

  void cancel(UUID task) {
    Attempt attempt = running.get(task);
    if (attempt != null) {
      abandon(attempt);
    }
  }

  /**
   * Interrupts an attempt whose end the leader awaits, but no other attempt of its task.
   *
   * @return false if no thread runs the attempt
   */
  boolean await(AttemptId id) {
    Attempt attempt = find(id);
    if (attempt == null) {
      return false;
    }
    attempt.awaited = true;
    abandon(attempt);
    return true;
  }

  private void interrupt(Attempt attempt) {
    if (interrupted.putIfAbsent(attempt.id(), attempt) == null) {
      attempt.interruptedNanos = System.nanoTime();
    }
    attempt.stopped = true;
    if (attempt.response != null) {
      attempt.response.cancel(false);
    }
    if (attempt.thread != null) {
      attempt.thread.interrupt();
    }
  }

  private void abandon(Attempt attempt) {
    // A second interrupt would abort the cleanup of the task.
    if (!interrupted.containsKey(attempt.id())) {
      interrupt(attempt);
    }
    if (!attempt.abandoned) {
      attempt.abandoned = true;
      onAbandoned.accept(attempt);
    }
  }

  /** Interrupts the tasks of a partition that are not in a list. */
  void cancelOthers(int partition, List<Assignment> listed) {
    Set<UUID> tasks = listed.stream().map(Assignment::task).collect(Collectors.toSet());
    for (Attempt attempt : running.values()) {
      if (attempt.assignment.partition() == partition
          && !tasks.contains(attempt.assignment.task())) {
        abandon(attempt);
      }
    }
  }

  /**
   * Interrupts the attempts that exceed their time limit.
   *
   * @param nanos present time, by {@link System#nanoTime}
   */
  void interruptOverdue(long nanos) {
    for (Attempt attempt : byDeadline) {
      if (attempt.deadlineNanos - nanos > 0) {
        return;
      }
      interrupt(attempt);
      abandon(attempt);
      if (!attempt.stuck && nanos - attempt.deadlineNanos >= STUCK.toNanos()) {
        warnOfStuck(attempt);
      }
    }
  }

  private void warnOfStuck(Attempt attempt) {
    attempt.stuck = true;
    stuck.incrementAndGet();
    Thread thread = attempt.thread;
    StackTraceElement[] stack = thread == null ? new StackTraceElement[0] : thread.getStackTrace();
    try (LogIds _ = LogIds.of(attempt.assignment.trace())) {
      LOG.warn(
          "Task '{}' of workflow instance {} still runs {} s after its time limit. It ignores"
              + " interrupts and occupies a slot of type '{}'. Its thread is at {}. To free the"
              + " slot, restart this node",
          attempt.assignment.step(),
          attempt.assignment.instance(),
          STUCK.toSeconds(),
          attempt.assignment.type(),
          stack.length == 0 ? "an unknown position" : stack[0]);
    }
  }

  /** Interrupts and removes all attempts that are not detached. Their results are not reported. */
  List<Assignment> removeAll() {
    return removeIf(attempt -> true);
  }

  /** Interrupts and removes the attempts of a partition. Their results are not reported. */
  List<Assignment> removeAll(int partition) {
    return removeIf(attempt -> attempt.assignment.partition() == partition);
  }

  /**
   * Interrupts and removes the exclusive attempts of a partition, which must never run twice at the
   * same time.
   */
  List<Assignment> removeExclusive(int partition) {
    return removeIf(
        attempt -> attempt.assignment.partition() == partition && attempt.assignment.exclusive());
  }

  private List<Assignment> removeIf(Predicate<Attempt> condition) {
    List<Attempt> removed =
        running.values().stream().filter(it -> !it.detached).filter(condition).toList();
    for (Attempt attempt : removed) {
      interrupt(attempt);
      removeRunning(attempt);
    }
    return removed.stream().map(Attempt::assignment).toList();
  }
}
