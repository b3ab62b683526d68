package io.distric.worker;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.AwaitedEnd;
import io.distric.grpc.v1.Report;
import io.distric.worker.system.TaskThreads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Starts and interrupts attempts, and gives each at most one outcome. Confined to the loop. */
final class Attempts {

  private static final System.Logger LOG = System.getLogger(Worker.class.getName());

  private static final int SHARED_THREADS = 4;
  private static final Duration BLOCKED = Duration.ofSeconds(10);

  private final Settings settings;
  private final Slots slots;
  private final Executor loop;
  private final Endings endings;

  /** The slots limit the number of threads. */
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Loop.daemons("distric-task"));

  private final TaskThreads blocking = new TaskThreads(threads);

  /** Starts asynchronous attempts, and runs cancellation actions. The slots limit its queue. */
  private final ExecutorService shared =
      Executors.newFixedThreadPool(SHARED_THREADS, Loop.daemons("distric-async"));

  /** The attempts whose outcome is still wanted, by task. */
  private final Map<ByteString, Attempt> running = new HashMap<>();

  /** The asynchronous attempts that wait for their thread, which removes them. */
  private final Set<Attempt> queued = ConcurrentHashMap.newKeySet();

  private final Set<String> warnedOfIsolation = new HashSet<>();
  private final StuckAttempts stuck = new StuckAttempts();

  /**
   * Has no attempts yet.
   *
   * @param reports gets each report with the number of its partition
   */
  Attempts(Settings settings, Slots slots, Executor loop, BiConsumer<Integer, Report> reports) {
    this.settings = settings;
    this.slots = slots;
    this.loop = loop;
    this.endings = new Endings(reports);
  }

  int stuck(String type) {
    return stuck.count(type);
  }

  boolean isEmpty() {
    return running.isEmpty();
  }

  /** Returns the attempts whose outcome is still wanted. */
  List<Attempt> running() {
    return List.copyOf(running.values());
  }

  /** Whether a leader waits for the end of an attempt. */
  boolean isAwaited() {
    return endings.isAwaited();
  }

  void apply(Assignments orders, int resultBytesMax) {
    orders.getCancelList().forEach(this::cancel);
    orders.getAwaitedList().forEach(awaited -> await(orders.getPartition(), awaited));
    if (orders.getComplete()) {
      Set<ByteString> listed =
          orders.getStartList().stream().map(Assignment::getTask).collect(Collectors.toSet());
      select(attempt -> attempt.partition() == orders.getPartition()).stream()
          .map(attempt -> attempt.id().task())
          .filter(task -> !listed.contains(task))
          .forEach(this::cancel);
    }
    for (Assignment assignment : orders.getStartList()) {
      Attempt attempt = new Attempt(orders.getPartition(), assignment);
      if (!isKnown(attempt.id())) {
        cancel(assignment.getTask());
        start(attempt, resultBytesMax);
      }
    }
  }

  private void await(int partition, AwaitedEnd awaited) {
    Attempt current = running.get(awaited.getTask());
    if (current != null && current.attempt() == awaited.getAttempt()) {
      cancel(awaited.getTask());
    }
    endings.await(partition, new Attempt.Id(awaited.getTask(), awaited.getAttempt()));
  }

  private boolean isKnown(Attempt.Id id) {
    Attempt current = running.get(id.task());
    return current != null && current.attempt() >= id.number() || endings.knows(id);
  }

  private void start(Attempt attempt, int resultBytesMax) {
    String type = attempt.assignment().getType();
    Offer<?> offer = slots.offer(type);
    if (offer == null) {
      end(attempt, attempt.failed("unknown_type", "this worker has no task '" + type + "'", false));
    } else if (attempt.assignment().hasIsolation() && settings.isolationRequired()) {
      end(attempt, attempt.failed("isolation_unavailable", lacksIsolation(type), false));
    } else if (!slots.take(type)) {
      end(attempt, attempt.released("no free slot for '" + type + "'"));
    } else {
      if (attempt.assignment().hasIsolation() && warnedOfIsolation.add(type)) {
        LOG.log(
            System.Logger.Level.WARNING,
            "Running a task without isolation: " + lacksIsolation(type));
      }
      launch(attempt, offer, resultBytesMax);
    }
  }

  private static String lacksIsolation(String type) {
    return "the task '%s' asks for isolation, which the worker library for Java cannot provide; run it as a plugin, or remove the options isolation and limits"
        .formatted(type);
  }

  private void launch(Attempt attempt, Offer<?> offer, int resultBytesMax) {
    running.put(attempt.id().task(), attempt);
    Executor executor = offer.blocks() ? shared : settings.host().executor(shared);
    attempt.notifiesOn(executor);
    Execution execution =
        new Execution(
            attempt,
            settings,
            resultBytesMax,
            report -> loop.execute(() -> finished(attempt, report)));
    try {
      if (offer.blocks()) {
        blocking.execute(
            () -> execution.start(offer, Runnable::run),
            () -> loop.execute(() -> lacksThread(attempt)));
      } else if (attempt.assignment().getSecretsCount() > 0) {
        // Secrets come from files, which an event loop must not read.
        watched(attempt, shared).execute(() -> execution.start(offer, watched(attempt, executor)));
      } else {
        watched(attempt, executor).execute(() -> execution.start(offer, Runnable::run));
      }
    } catch (OutOfMemoryError e) {
      // The JVM also throws this error at the thread limit of the system or container.
      lacksThread(attempt);
    }
  }

  private Executor watched(Attempt attempt, Executor executor) {
    return work -> {
      queued.add(attempt);
      executor.execute(
          () -> {
            queued.remove(attempt);
            work.run();
          });
    };
  }

  private void lacksThread(Attempt attempt) {
    finished(attempt, attempt.released("the worker cannot start another thread"));
  }

  /** An attempt that ignores its cancellation keeps its slot until this call. */
  private void finished(Attempt attempt, Report report) {
    slots.free(attempt.assignment().getType());
    stuck.returned(attempt);
    queued.remove(attempt);
    String outcome =
        attempt.isCancelled()
            ? "cancelled"
            : report.getOutcomeCase().name().toLowerCase(Locale.ROOT);
    settings.host().attemptEnded(attempt.assignment().getType(), outcome, attempt.age());
    if (running.remove(attempt.id().task(), attempt)) {
      end(attempt, report);
    } else {
      endings.returned(attempt);
    }
  }

  private void cancel(ByteString task) {
    Attempt attempt = running.get(task);
    if (attempt == null) {
      return;
    }
    interrupt(attempt);
    // Coordinators keep the lines of an attempt that they have already ended.
    if (attempt.log().lines().isPresent()) {
      end(attempt, attempt.failed("cancelled", "the attempt was cancelled", true));
    }
  }

  /** Interrupts attempts and returns them to the coordinators. */
  void giveBack(Predicate<Attempt> condition, String reason) {
    for (Attempt attempt : select(condition)) {
      interrupt(attempt);
      end(attempt, attempt.handedBack(reason));
    }
  }

  /** Enforces time limits, and forgets old attempts. Call it several times a second. */
  void check(long leaseNanos) {
    for (Attempt attempt : select(candidate -> candidate.timeLeft().isZero())) {
      interrupt(attempt);
      end(attempt, attempt.failed("timeout", "the attempt has reached its time limit", true));
    }
    stuck.warnings(System.nanoTime()).forEach(text -> LOG.log(System.Logger.Level.WARNING, text));
    endings.forgetOld(leaseNanos);
    Set<String> blocked =
        queued.stream()
            .filter(it -> it.timeLeft().isZero() || it.age().compareTo(BLOCKED) >= 0)
            .map(it -> it.assignment().getType())
            .collect(Collectors.toSet());
    if (slots.block(blocked)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The threads of asynchronous tasks are blocked. Until they run, the worker takes no tasks"
              + " of the types "
              + blocked);
    }
  }

  /** Lets another cluster assign the numbers of ended attempts again. */
  void forgetEnded() {
    endings.forgetOld(0);
  }

  void stored(Report report) {
    endings.stored(report);
  }

  /** Interrupts all attempts, without reports. */
  void close() {
    select(attempt -> true).forEach(this::interrupt);
    threads.shutdown();
    shared.shutdown();
  }

  private List<Attempt> select(Predicate<Attempt> condition) {
    return running.values().stream().filter(condition).toList();
  }

  private void interrupt(Attempt attempt) {
    running.remove(attempt.id().task());
    attempt.cancel();
    endings.interrupted(attempt);
    stuck.interrupted(attempt, System.nanoTime());
  }

  private void end(Attempt attempt, Report report) {
    endings.report(attempt, report);
  }
}
