package io.distric.verticle.cli.demo;

import io.distric.api.ProblemCode;
import io.distric.client.Client;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.client.json.Json;
import io.distric.client.model.Receipt;
import io.distric.verticle.cli.client.ClientErrors;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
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
  private final Client client;
  private final List<String> messages = PaymentsExample.messages();
  private final boolean all;
  private final Action halfway;
  private final DemoRecords records = new DemoRecords();
  private final DemoScreen screen;
  private final List<String> faults = Collections.synchronizedList(new ArrayList<>());

  /**
   * Prepares a run.
   *
   * @param client client for all coordinators
   * @param all whether to print each result and the matches of each rule
   * @param halfway is called once when half of the messages were sent
   */
  DemoRun(Terminal terminal, Client client, boolean all, Action halfway) {
    this.terminal = terminal;
    this.client = client;
    this.all = all;
    this.halfway = halfway;
    screen = new DemoScreen(terminal, records, messages.size(), all);
  }

  /** Returns true if no message was refused, and no result is missing or contradictory. */
  boolean run() throws Exception {
    long began = System.nanoTime();
    screen.begin();
    try (DemoStream stream = new DemoStream(client, records, screen)) {
      List<Action> sending = new ArrayList<>();
      for (int i = 0; i < messages.size(); i++) {
        int index = i;
        sending.add(() -> send(index));
      }
      inParallel(sending, true);
      awaitResults(stream);
      screen.done();
      // Other coordinators may not have applied the last results yet.
      Client reader = client.at(stream.node());
      List<Action> checks = new ArrayList<>();
      records.endings().forEach((id, end) -> checks.add(() -> reconcile(reader, id, end.status())));
      inParallel(checks, false);
    }
    faults.addAll(records.faults());
    summary(System.nanoTime() - began);
    return faults.isEmpty() && records.refusedCount() == 0;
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
    try {
      Receipt receipt = client.send(Json.raw(messages.get(index)));
      records.receipt(
          receipt.messageId(), receipt.isAccepted(), receipt.matched(), receipt.instances());
    } catch (ProblemException | UnreachableException e) {
      records.refused();
      faults.add("message " + (index + 1) + " was refused: " + ClientErrors.of(e).getMessage());
    }
    records.sent();
  }

  private void awaitResults(DemoStream stream) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
    while (!records.isComplete() && System.nanoTime() < deadline) {
      if (stream.broken().isDone()) {
        faults.add(stream.broken().join());
        return;
      }
      screen.tick();
      Thread.sleep(TICK);
    }
  }

  /** Checks that event stream and queries return the same status of a workflow instance. */
  private void reconcile(Client node, String id, String reported) {
    try {
      String status = node.instance(id).get().status().word();
      if (!status.equals(reported)) {
        faults.add(
            "instance " + id + " is " + status + ", but the event stream reported " + reported);
      }
    } catch (ProblemException | UnreachableException e) {
      faults.add("instance " + id + " cannot be read: " + ClientErrors.of(e).getMessage());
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
    if (all) {
      Table rules = new Table("MATCHED BY RULE", "MESSAGES");
      records.matches().forEach((rule, count) -> rules.row(rule, count.toString()));
      rules.print(terminal);
      terminal.print("");
    }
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
}
