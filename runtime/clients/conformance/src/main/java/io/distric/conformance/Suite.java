package io.distric.conformance;

import io.distric.client.Definition;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs cases for several programs side by side, on one cluster. Thread-safe. */
final class Suite implements AutoCloseable {

  /**
   * The long case with crashes is the first one, so that others run beside it. The cases that end
   * their worker are the last ones, which saves starts.
   */
  static final List<Case> CASES =
      Stream.of(
              FleetCases.ALL,
              TaskCases.ALL,
              EndCases.ALL,
              LogCases.ALL,
              SecretCases.ALL,
              ReportCases.ALL,
              LeaseCases.ALL,
              ConnectionCases.ALL,
              AssignmentCases.ALL,
              ProcessCases.ALL)
          .flatMap(List::stream)
          .toList();

  /** Workers of each program that run at the same time. Most cases mainly wait. */
  private static final int LANES = 2;

  private static final int COORDINATORS = 3;

  private final Path jar;
  private final Path dir;
  private final Duration computeTime;
  private final Coordinators coordinators;
  private final Vertx vertx;
  private @Nullable SecureNode secureNode;
  private int lanes;

  /**
   * Starts the coordinators.
   *
   * @param jar the jar of DistriC
   * @param dir empty folder for the data and the output of all processes
   * @param computeTime how long a task computes without a pause
   */
  Suite(Path jar, Path dir, Duration computeTime) {
    this.jar = jar;
    this.dir = dir;
    this.computeTime = computeTime;
    this.coordinators = new Coordinators(jar, dir, COORDINATORS, Map.of());
    this.vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  }

  /**
   * Returns the cases with these names, or all for an empty list.
   *
   * @throws IllegalArgumentException if no case has one of the names
   */
  static List<Case> select(List<String> names) {
    List<String> known = CASES.stream().map(Case::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new IllegalArgumentException(
            "there is no case '%s'; the cases are %s".formatted(name, String.join(", ", known)));
      }
    }
    return CASES.stream().filter(it -> names.isEmpty() || names.contains(it.name())).toList();
  }

  Coordinators coordinators() {
    return coordinators;
  }

  Duration computeTime() {
    return computeTime;
  }

  /** Returns a coordinator with TLS. The first call starts it. */
  synchronized SecureNode secureNode() {
    if (secureNode == null) {
      secureNode = new SecureNode(jar, dir.resolve("tls"));
    }
    return secureNode;
  }

  /** Runs each case for each program. The listener gets each verdict at once, on any thread. */
  List<Verdict> run(List<WorkerProgram> programs, List<Case> cases, Consumer<Verdict> listener) {
    Queue<Verdict> verdicts = new ConcurrentLinkedQueue<>();
    List<Runnable> jobs = new ArrayList<>();
    List<Lane> all = new ArrayList<>();
    for (WorkerProgram program : programs) {
      Queue<Case> waiting = new ConcurrentLinkedQueue<>(cases);
      for (int i = 0; i < Math.min(LANES, cases.size()); i++) {
        Lane lane = newLane(program);
        all.add(lane);
        jobs.add(() -> run(program, lane, waiting, listener.andThen(verdicts::add)));
      }
    }
    String catalog =
        all.stream().map(Lane::name).map(Workflow::catalog).collect(Collectors.joining());
    coordinators.client().catalog().apply(Definition.language(catalog));
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<CompletableFuture<Void>> running =
          jobs.stream().map(job -> CompletableFuture.runAsync(job, threads)).toList();
      running.forEach(CompletableFuture::join);
    }
    return List.copyOf(verdicts);
  }

  private void run(
      WorkerProgram program, Lane lane, Queue<Case> waiting, Consumer<Verdict> listener) {
    try (lane) {
      for (Case next = waiting.poll(); next != null; next = waiting.poll()) {
        long start = System.nanoTime();
        String failure = failure(next, lane);
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        listener.accept(new Verdict(program.name(), next, time, failure));
      }
    }
  }

  synchronized Lane newLane(WorkerProgram program) {
    String name = program.name() + ++lanes;
    Proxy proxy = new Proxy(vertx, coordinators.grpcPorts());
    return new Lane(name, program, dir, proxy, coordinators.createWorkerKey(name));
  }

  /** Runs a case. Returns why it has failed, or an empty text. */
  private String failure(Case checked, Lane lane) {
    Trial trial = new Trial(this, lane);
    try {
      checked.steps().accept(trial);
      trial.finish(true);
      return "";
    } catch (AssertionError | RuntimeException e) {
      ChildProcess process = lane.process();
      String reason = e instanceof AssertionError ? e.getMessage() : e.toString();
      String failure = reason + "\n" + (process == null ? "" : process.describe());
      trial.finish(false);
      return failure;
    }
  }

  @Override
  public synchronized void close() {
    if (secureNode != null) {
      secureNode.close();
    }
    vertx.close().await();
    coordinators.close();
  }
}
