package io.distric.verticle.cli.demo;

import io.distric.verticle.cli.session.Terminal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prints results and a progress line. On a terminal the progress line stays at the bottom,
 * otherwise it is printed after each quarter of the messages. Thread-safe.
 */
final class DemoScreen {

  private static final int PROGRESS_STEPS = 4;
  private static final String CLEAR = "\r\033[K";

  private final Terminal terminal;
  private final DemoRecords records;
  private final int total;
  private final boolean all;
  private final Set<String> statusesShown = ConcurrentHashMap.newKeySet();
  private int stepShown;

  /**
   * Creates a screen.
   *
   * @param total number of messages to send
   * @param all whether to print each result, instead of the first one of each status
   */
  DemoScreen(Terminal terminal, DemoRecords records, int total, boolean all) {
    this.terminal = terminal;
    this.records = records;
    this.total = total;
    this.all = all;
  }

  /** The end of a workflow instance. The outcome is its output or its error. */
  record Result(
      String time, String message, String rule, String workflow, String status, String outcome) {}

  void begin() {
    if (!all) {
      terminal.print(
          "sending %d messages; some of their results (--all prints each):".formatted(total));
    }
  }

  void result(Result result) {
    if (all) {
      print(
          "%s  %s  %-16s -> %-18s %-12s %s"
              .formatted(
                  result.time,
                  result.message,
                  result.rule,
                  result.workflow,
                  result.status,
                  result.outcome));
    } else if (statusesShown.add(result.status)) {
      print(
          "  %s  %s -> %s %s: %s"
              .formatted(
                  result.message, result.rule, result.workflow, result.status, result.outcome));
    }
  }

  /** Prints a line above the progress line. */
  private void print(String line) {
    if (terminal.interactive()) {
      terminal.out().print(CLEAR + line + "\n" + progress());
      terminal.out().flush();
    } else {
      terminal.print(line);
    }
  }

  /** Updates the progress line. Only one thread calls this. */
  void tick() {
    int step = records.sentCount() * PROGRESS_STEPS / total;
    if (terminal.interactive()) {
      terminal.out().print(CLEAR + progress());
      terminal.out().flush();
    } else if (step > stepShown && step < PROGRESS_STEPS) {
      stepShown = step;
      terminal.print(progress());
    }
  }

  void done() {
    if (terminal.interactive()) {
      terminal.out().print(CLEAR);
    }
    terminal.print(progress());
  }

  private String progress() {
    return records.progress(total);
  }
}
