package io.distric.verticle.cli.demo;

import io.distric.api.ProblemCode;
import io.distric.verticle.cli.client.NodeClient;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Sends the example messages and checks that each one is processed completely. */
final class DemoRun {

  private static final int THREADS = 8;
  private static final int WAIT_SECONDS_MAX = 120;
  private static final int FAULTS_SHOWN = 10;
  private static final Duration TICK = Duration.ofMillis(100);

  private final Terminal terminal;
  private final DemoNodes nodes;
  private final List<String> messages = PaymentsExample.messages();
  private final Action halfway;
  private final DemoRecords records = new DemoRecords();
  private final DemoScreen screen;
  private final List<String> faults = Collections.synchronizedList(new ArrayList<>());

  /**
   * Prepares a run.
   *
   * @param nodes the coordinators
   * @param halfway is called once when half of the messages were sent
   */
  DemoRun(Terminal terminal, List<NodeClient> nodes, Action halfway) {
    this.terminal = terminal;
    this.nodes = new DemoNodes(nodes);
    this.halfway = halfway;
    screen = new DemoScreen(terminal, records, messages.size());
  }

  /** Returns true if no message was refused, and no result is missing or contradictory. */
  boolean run() throws Exception {
    long began = System.nanoTime();
    DemoStream stream = subscribe("start");
    stream.subscribed().get(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    List<Action> sending = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      int index = i;
      sending.add(() -> send(index));
    }
    inParallel(sending, true);
    stream = awaitResults(stream);
    screen.done();
    NodeClient reader = stream.node();
    List<Action> checks = new ArrayList<>();
    records.endings().forEach((id, end) -> checks.add(() -> reconcile(reader, id, end.status())));
    inParallel(checks, false);
    stream.close();
    faults.addAll(records.faults());
    summary(System.nanoTime() - began);
    return faults.isEmpty() && records.refusedCount() == 0;
  }

  private DemoStream subscribe(String from) throws CliException, InterruptedException {
    return nodes.request(node -> new DemoStream(node, from, records, screen));
  }

  /** Work that one thread does. */
  interface Action {
    void run() throws Exception;
  }

  /** Runs all parts on several threads, and waits for their end. Can show the progress. */
  private void inParallel(List<Action> parts, boolean show) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<Future<?>> running = new ArrayList<>();
      for (Action action : parts) {
        running.add(
            threads.submit(
                () -> {
                  action.run();
                  return null;
                }));
      }
      for (Future<?> action : running) {
        while (show && !action.isDone()) {
          screen.tick();
          Thread.sleep(TICK);
        }
        action.get();
      }
    }
  }

  private void send(int index) throws Exception {
    if (index == messages.size() / 2) {
      halfway.run();
    }
    byte[] body = messages.get(index).getBytes(StandardCharsets.UTF_8);
    try {
      JsonObject receipt =
          nodes.request(
              node -> NodeClient.json(node.post("/api/v1/messages", "application/json", body)));
      records.receipt(
          receipt.getString("message_id"),
          "accepted".equals(receipt.getString("status")),
          texts(receipt.getJsonArray("matched")),
          texts(receipt.getJsonArray("instances")));
    } catch (CliException e) {
      records.refused();
      faults.add("message " + (index + 1) + " was refused: " + e.getMessage());
    }
    records.sent();
  }

  /** Waits for the results. Returns the open stream: another node continues a broken one. */
  private DemoStream awaitResults(DemoStream first) throws CliException, InterruptedException {
    DemoStream stream = first;
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
    while (!records.isComplete() && System.nanoTime() < deadline) {
      if (stream.broken().isDone()) {
        if (!nodes.hasSeveral()) {
          faults.add(stream.broken().join());
          return stream;
        }
        stream = subscribe(stream.cursor());
      }
      screen.tick();
      Thread.sleep(TICK);
    }
    return stream;
  }

  /** Checks that event stream and queries return the same status of a workflow instance. */
  private void reconcile(NodeClient node, String id, String reported) throws InterruptedException {
    try {
      String status = node.get("/api/v1/instances/" + id).getString("status");
      if (!status.equals(reported)) {
        faults.add(
            "instance " + id + " is " + status + ", but the event stream reported " + reported);
      }
    } catch (CliException e) {
      faults.add("instance " + id + " cannot be read: " + e.getMessage());
    }
  }

  private void summary(long nanos) {
    terminal.print("");
    terminal.print(
        "%d messages sent in %.1f s: %d accepted, %d matched no rule, %d refused"
            .formatted(
                records.sentCount(),
                nanos / 1e9,
                records.acceptedCount(),
                records.sentCount() - records.acceptedCount() - records.refusedCount(),
                records.refusedCount()));
    Table rules = new Table("MATCHED BY RULE", "MESSAGES");
    records.matches().forEach((rule, count) -> rules.row(rule, count.toString()));
    rules.print(terminal);
    terminal.print("");
    workflows();
    terminal.print("");
    terminal.print(
        "receipt to result: p50 %.1f ms, p99 %.1f ms"
            .formatted(records.latencyMillis(50), records.latencyMillis(99)));
    if (faults.isEmpty()) {
      terminal.print(
          "the results of all accepted messages are complete, in the event stream and in the"
              + " HTTP API");
      return;
    }
    faults.stream().limit(FAULTS_SHOWN).forEach(terminal::printError);
    terminal.printError(
        "%s: %d errors".formatted(ProblemCode.DEMO_UNBALANCED.code(), faults.size()));
  }

  private void workflows() {
    Map<String, int[]> counts = new TreeMap<>();
    for (DemoRecords.Ending ending : records.endings().values()) {
      int[] count = counts.computeIfAbsent(ending.workflow(), workflow -> new int[3]);
      switch (ending.status()) {
        case "completed" -> count[0]++;
        case "compensated" -> count[1]++;
        default -> count[2]++;
      }
    }
    Table table = new Table("WORKFLOW", "COMPLETED", "COMPENSATED", "FAILED");
    counts.forEach(
        (workflow, count) -> table.row(workflow, "" + count[0], "" + count[1], "" + count[2]));
    table.print(terminal);
  }

  private static List<String> texts(JsonArray array) {
    return array.stream().map(String::valueOf).toList();
  }
}
