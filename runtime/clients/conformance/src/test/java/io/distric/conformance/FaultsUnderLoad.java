package io.distric.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.EventStream;
import io.distric.client.Subscription;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Event;
import io.distric.client.model.Receipt;
import io.distric.client.model.StreamItem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Kills and pauses workers and coordinators while workflows run, and then checks the events. */
final class FaultsUnderLoad implements AutoCloseable {

  private static final String CATALOG =
      """
      rule load { when kind == "load"  run load }

      workflow load {
        defaults { locality: require(pool: "faults"), retry: { attempts: 9, on: ["worker_lost"] } }
        task first: conformance.wait { file: "/dev/null", millis: 100 }
        task second: conformance.echo { value: first.result.attempt }
        task third: conformance.wait { file: "/dev/null", millis: 100 * second.result.value }
      }
      """;

  private static final int TASKS = 3;
  private static final int BATCH = 10;
  private static final Duration BATCH_INTERVAL = Duration.ofMillis(200);

  /** A paused worker has to lose its tasks, also to a leader that was elected meanwhile. */
  private static final Duration PAUSE = Coordinators.LEASE.plusSeconds(2);

  private final Coordinators coordinators;
  private final List<Lane> lanes = new ArrayList<>();
  private final Set<String> accepted = ConcurrentHashMap.newKeySet();
  private volatile boolean sending = true;

  FaultsUnderLoad(Suite suite, List<WorkerProgram> programs) {
    this.coordinators = suite.coordinators();
    coordinators.client().catalog().apply(Definition.language(CATALOG));
    programs.forEach(program -> lanes.add(suite.newLane(program)));
  }

  /** In two successive waves, each worker and a leader are killed once and paused once. */
  void run(int waves) {
    lanes.forEach(this::start);
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(this::send, job -> Thread.ofPlatform().daemon().start(job));
    for (int wave = 0; wave < waves; wave++) {
      lanes.forEach(this::awaitBusy);
      disturb(wave);
      System.out.println("Fault round " + wave + " ends after " + accepted.size() + " messages");
    }
    lanes.forEach(this::awaitBusy);
    sending = false;
    load.join();
  }

  private void start(Lane lane) {
    String addresses =
        coordinators.grpcPorts().stream().map(FreePorts::address).collect(Collectors.joining(","));
    lane.start(
        Map.of(
            "DISTRIC_COORDINATORS", addresses,
            "DISTRIC_WORKER_LABELS", "pool=faults",
            "DISTRIC_WORKER_SLOTS", "32"));
  }

  private void send() {
    Client client = coordinators.client(Duration.ofSeconds(3));
    while (sending) {
      for (Receipt receipt : client.sendAll(Collections.nCopies(BATCH, Map.of("kind", "load")))) {
        assertTrue(receipt.isAccepted(), receipt::toString);
        assertTrue(accepted.add(receipt.instances().getFirst()), receipt::toString);
      }
      Expect.during(BATCH_INTERVAL, () -> {});
    }
  }

  private void awaitBusy(Lane lane) {
    Expect.soon(
        "worker " + lane.workerName() + " runs tasks",
        () -> {
          assertTrue(lane.process().isAlive(), () -> lane.process().describe());
          return coordinators.client().workers().list().stream()
              .anyMatch(it -> it.name().equals(lane.workerName()) && it.running() > 0);
        });
  }

  private void disturb(int wave) {
    int leader = leader("tasks-" + wave / 2 % 2);
    List<ChildProcess> paused = new ArrayList<>();
    for (int i = 0; i < lanes.size(); i++) {
      if ((wave + i) % 2 == 0) {
        start(lanes.get(i));
      } else {
        paused.add(lanes.get(i).process());
      }
    }
    if (wave % 2 == 0) {
      coordinators.process(leader).close();
      coordinators.start(leader);
    } else {
      paused.add(coordinators.process(leader));
    }
    paused.forEach(process -> process.signal("STOP"));
    Expect.during(PAUSE, () -> {});
    paused.forEach(process -> process.signal("CONT"));
    coordinators.awaitReady(leader);
  }

  private int leader(String log) {
    String name =
        Expect.soon(
            log + " has a leader",
            Expect.PATIENCE,
            () ->
                coordinators.client().cluster().status().logs().stream()
                    .filter(it -> it.id().equals(log))
                    .findFirst()
                    .orElseThrow()
                    .leader());
    return Integer.parseInt(name.substring(1));
  }

  /**
   * Checks that each accepted message has one instance, which completes, and that each task has one
   * result, from its last attempt. Returns the number of attempts that were repetitions.
   */
  int checkEvents() {
    Set<String> open = new HashSet<>(accepted);
    Map<String, Long> attempts = new HashMap<>();
    Map<String, JsonMap> results = new HashMap<>();
    int repeated = 0;
    Subscription all = Subscription.ALL.workflow("load").from(Subscription.START);
    try (EventStream events = coordinators.client().events(all)) {
      while (!open.isEmpty()) {
        StreamItem item =
            events
                .poll(Expect.PATIENCE)
                .orElseThrow(() -> new AssertionError("these instances do not end: " + open));
        Event event = (Event) item;
        JsonMap data = event.data();
        String task = data.findText("task_instance_id").orElse("");
        switch (event.type()) {
          case "task.started" ->
              repeated += attempts.put(task, data.number("attempt")) == null ? 0 : 1;
          case "task.completed" -> {
            assertNull(results.put(task, data), () -> "two results: " + data);
            long attempt =
                data.object("result").findNumber("attempt").orElse(data.number("attempt"));
            assertEquals(attempts.get(task), attempt, () -> "result of an old attempt: " + data);
          }
          case "instance.completed" ->
              assertTrue(open.remove(data.text("workflow_instance_id")), data::toString);
          case "instance.failed" -> fail(data.toString());
          default -> {
            // Not relevant for this check.
          }
        }
      }
    }
    assertEquals(TASKS * accepted.size(), results.size());
    return repeated;
  }

  @Override
  public void close() {
    sending = false;
    lanes.forEach(Lane::close);
  }
}
