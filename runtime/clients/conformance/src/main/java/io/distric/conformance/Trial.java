package io.distric.conformance;

import io.distric.client.Client;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceHandle;
import io.distric.client.ProblemException;
import io.distric.client.WaitTimeoutException;
import io.distric.conformance.Traffic.Seen;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One run of a case with one worker. Confined to the thread of its lane. */
final class Trial {

  /** A wait that ends only by a cancellation. */
  static final long FOREVER_MILLIS = 240_000;

  /** The lease for cases that wait for its end. */
  static final Duration SHORT_LEASE = Duration.ofSeconds(4);

  /** Many processes start at the same time, which takes long on a busy machine. */
  private static final Duration START_MAX = Duration.ofMinutes(4);

  private static final Duration RESULT_POLL = Duration.ofSeconds(2);

  private final Suite suite;
  private final Lane lane;
  private final List<Run> runs = new ArrayList<>();
  private boolean replacedWorker;

  Trial(Suite suite, Lane lane) {
    this.suite = suite;
    this.lane = lane;
  }

  Suite suite() {
    return suite;
  }

  Lane lane() {
    return lane;
  }

  Proxy proxy() {
    return lane.proxy();
  }

  Client client() {
    return suite.coordinators().client();
  }

  /** Returns the usual worker of the lane, when it is connected to all coordinators. */
  ChildProcess worker() {
    ChildProcess running = lane.process();
    ChildProcess process = running == null ? lane.start(Map.of()) : running;
    awaitConnected();
    return process;
  }

  /** Starts a worker with other variables. It ends with this case. */
  ChildProcess startWorker(Map<String, String> variables) {
    replacedWorker = true;
    return lane.start(variables);
  }

  void awaitConnected() {
    find(
        "the worker has a stream to each coordinator",
        START_MAX,
        () ->
            Optional.of(
                    proxy().streams().stream()
                        .map(it -> it.relay().coordinator())
                        .distinct()
                        .count())
                .filter(count -> count == proxy().wires().size()));
  }

  /** Cuts all connections, and waits until the worker has new streams. */
  void cutAndAwaitStreams() {
    List<Relay> old = proxy().streams().stream().map(Proxy.Stream::relay).toList();
    proxy().wires().forEach(Wire::cut);
    await("the old streams end", () -> old.stream().noneMatch(Relay::isOpen));
    awaitConnected();
  }

  /** Waits until the last Welcome on each stream has {@link #SHORT_LEASE}. */
  void shortenLease() {
    worker();
    proxy().announce(SHORT_LEASE);
    await(
        "each coordinator sends a Welcome",
        () ->
            proxy().streams().stream()
                .allMatch(it -> it.welcome().getLeaseMillis() == SHORT_LEASE.toMillis()));
  }

  /** Waits for a heartbeat since the start of the case that meets a condition. */
  Hello hello(String condition, Predicate<Hello> met) {
    return find(
        "a Hello " + condition,
        () -> proxy().traffic().hellos().stream().map(Seen::message).filter(met).findFirst());
  }

  Run start(Workflow workflow, Map<String, ?> input) {
    worker();
    return start(client(), workflow, input, lane.newFile());
  }

  /** Starts a workflow whose task waits or computes, and marks its start and its end. */
  Run start(Workflow workflow, long millis) {
    worker();
    Path file = lane.newFile();
    return start(client(), workflow, Map.of("file", file.toString(), "millis", millis), file);
  }

  Run start(Client client, Workflow workflow, Map<String, ?> input, Path file) {
    Run run = new Run(this, client.run(workflow.id(lane.name()), new HashMap<>(input)), file);
    runs.add(run);
    return run;
  }

  /** Checks that the worker still runs tasks. */
  void expectWorking() {
    Expect.equal(
        "the result of the next task",
        Map.of("value", "next"),
        start(Workflow.ECHO, Map.of("value", "next")).result());
  }

  boolean hasEnded(InstanceHandle instance) {
    try {
      instance.await(RESULT_POLL);
      return true;
    } catch (WaitTimeoutException running) {
      return false;
    }
  }

  void await(String event, BooleanSupplier happened) {
    find(event, () -> Optional.of(event).filter(_ -> happened.getAsBoolean()));
  }

  /** Waits until a search finds something. Gives up early if the worker has ended. */
  <T> T find(String event, Supplier<Optional<T>> search) {
    return find(event, Expect.PATIENCE, search);
  }

  private <T> T find(String event, Duration limit, Supplier<Optional<T>> search) {
    return Expect.soon(
        event,
        limit,
        () -> {
          ChildProcess process = lane.process();
          boolean ended = process != null && !process.isAlive();
          Optional<T> found = search.get();
          if (ended && found.isEmpty()) {
            throw new AssertionError("the worker has ended before this happened: " + event);
          }
          return found;
        });
  }

  /** Leaves the lane without faults and tasks. After a failure, the next case gets a new worker. */
  void finish(boolean passed) {
    ChildProcess process = lane.process();
    if (!passed || replacedWorker || process == null || !process.isAlive()) {
      lane.kill();
    }
    proxy().repair();
    runs.stream().map(Run::instance).forEach(this::cancel);
    if (lane.process() != null) {
      awaitConnected();
      cancelAssigned();
      await(
          "the tasks end after their cancellation", () -> runs.stream().noneMatch(Run::isRunning));
    }
    proxy().traffic().clear();
  }

  private void cancel(InstanceHandle instance) {
    try {
      if (instance.get().completedAt().isEmpty()) {
        instance.acceptEffects().cancelNow("the case has ended");
      }
    } catch (ProblemException | IncompleteException refused) {
      if (instance.get().completedAt().isEmpty()) {
        throw refused;
      }
    }
  }

  /** Also ends the tasks that the coordinators do not know, or believe to have ended. */
  private void cancelAssigned() {
    Map<Integer, Integer> leaders = new HashMap<>();
    Map<Integer, Assignments.Builder> messages = new HashMap<>();
    for (Seen<Assignments> seen : proxy().traffic().assignments()) {
      int partition = seen.message().getPartition();
      leaders.put(partition, seen.coordinator());
      Assignments.Builder message =
          messages.computeIfAbsent(partition, _ -> Assignments.newBuilder());
      // Each case ends with the true term.
      message.setPartition(partition).setTerm(seen.message().getTerm());
      seen.message().getStartList().stream().map(Assignment::getTask).forEach(message::addCancel);
    }
    leaders.forEach(
        (partition, leader) ->
            proxy()
                .send(
                    leader,
                    CoordinatorMessage.newBuilder().setAssignments(messages.get(partition))));
  }
}
