package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.model.Attempt;
import io.distric.client.model.LogLine;
import io.distric.client.model.Status;
import io.distric.client.model.Task;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Prints the attempts of a task with the lines that they have logged. If it gets the task again, it
 * prints only the new lines. Confined to the thread of the command.
 */
final class TaskLogText {

  private static final String INDENT = "  ";
  private static final Duration POLL = Duration.ofMillis(500);

  /** The lines of an attempt that was cancelled or has timed out can arrive after its end. */
  private static final Duration LATE_LINES = Duration.ofSeconds(1);

  private final Terminal terminal;
  private final boolean json;

  /** Whether the next heading needs an empty line above it. */
  private boolean belowText;

  /** The number of the attempt that was printed last. */
  private long attempt;

  /** The number of its lines that were printed or reported as dropped. */
  private long position;

  private boolean failurePrinted;

  /**
   * Creates a printer.
   *
   * @param json whether to print a JSON object for each line
   */
  TaskLogText(Terminal terminal, boolean json) {
    this.terminal = terminal;
    this.json = json;
  }

  /** Reads a task again and again, and prints its lines, until it has ended. */
  void follow(Supplier<Task> read) throws InterruptedException {
    Task task = read.get();
    print(task);
    if (hasEnded(task)) {
      return;
    }
    while (!hasEnded(task)) {
      Thread.sleep(POLL);
      task = read.get();
      print(task);
    }
    if (task.status() != Status.COMPLETED) {
      Thread.sleep(LATE_LINES);
      print(read.get());
    }
    terminal.err().println("the task has ended with the status " + task.status().word());
  }

  private static boolean hasEnded(Task task) {
    return task.status() != Status.PENDING && task.status() != Status.RUNNING;
  }

  void printBelowTable(Task task) {
    belowText = true;
    print(task);
  }

  void print(Task task) {
    for (Attempt past : task.pastAttempts()) {
      if (past.number() >= attempt) {
        printFailed(past);
      }
    }
    if (task.attempt() > attempt && (!task.log().isEmpty() || task.logDropped() > 0)) {
      begin(task.attempt(), task.worker().orElse(""), "");
    }
    if (task.attempt() == attempt) {
      lines(task.log(), task.logDropped());
    }
  }

  private void printFailed(Attempt past) {
    String failure = " failed with " + past.error().code() + ": " + past.error().message();
    if (past.number() > attempt) {
      begin(past.number(), past.worker(), failure);
    }
    lines(past.log(), past.logDropped());
    if (!failurePrinted) {
      failurePrinted = true;
      text("attempt " + attempt + failure);
    }
  }

  private void begin(long number, String worker, String failure) {
    attempt = number;
    position = 0;
    failurePrinted = !failure.isEmpty();
    if (belowText) {
      text("");
    }
    belowText = true;
    text("attempt " + attempt + " on " + worker + failure);
  }

  private void lines(List<LogLine> log, long dropped) {
    if (dropped > position) {
      gap(dropped - position);
      position = dropped;
    }
    log.stream().skip(position - dropped).forEach(this::line);
    position = Math.max(position, dropped + log.size());
  }

  private void gap(long lines) {
    object(JsonObject.of("dropped", lines));
    String earlier = position == 0 ? " earlier" : "";
    text(INDENT + "(" + lines + earlier + (lines == 1 ? " line is" : " lines are") + " not kept)");
  }

  /** Indents the further lines of a text, so that they cannot pass for lines of their own. */
  private void line(LogLine line) {
    object(AnswerJson.of(line));
    String start = INDENT + line.json().text("time") + " " + "%-5s ".formatted(line.level());
    for (String part : line.text().stripTrailing().split("\r?\n", -1)) {
      text(start + part.replace("\t", INDENT));
      start = " ".repeat(start.length());
    }
  }

  private void text(String line) {
    if (!json) {
      terminal.print(VisibleText.of(line));
    }
  }

  private void object(JsonObject fields) {
    if (json) {
      terminal.print(VisibleText.of(JsonObject.of("attempt", attempt).mergeIn(fields).encode()));
    }
  }
}
