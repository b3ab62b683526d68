package io.distric.verticle.execute;

import io.distric.codec.LinkBudget;
import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.ReportBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Sends task results to the partitions of the tasks, and repeats them until they are in the log.
 * Results that arrive together are sent in batches within the {@link LinkBudget}. Confined to the
 * worker's context.
 *
 * <p>The waiting results have no limit of their own. The worker takes fewer tasks instead, see
 * {@link #longResultBytes}.
 */
final class ReportSender {

  static final long RETRY_MILLIS = 200;

  private static final int SHORT_RESULT_BYTES = 4 << 10;

  /** Size of a report with its codes or its reason, but without its result and log. */
  private static final long REPORT_BYTES = 256;

  private final Vertx vertx;
  private final String worker;
  private final String session;
  private final DeliveryOptions options;
  private final Runnable onNotStored;
  private final BrokenReports broken;

  /** Results to send next, by partition. */
  private final Map<Integer, List<Command>> waiting = new TreeMap<>();

  /** The attempts whose confirmed end is not stored yet. The leader keeps asking for them. */
  private final Set<AttemptId> unstoredEnds = new HashSet<>();

  /** The sizes of unconfirmed long results. A failure can replace a result before it is stored. */
  private final Map<AttemptId, Integer> longResults = new HashMap<>();

  private long longResultBytes;

  /** Why the waiting batches return tasks; empty if they return none. */
  private String releaseReason = "";

  private Consumer<Command> storedListener = _ -> {};
  private boolean sendScheduled;
  private int unacknowledged;

  /**
   * Creates a sender without results.
   *
   * @param onNotStored is run each time that a batch has to be sent again
   */
  ReportSender(
      Vertx vertx, String worker, String session, long timeoutMillis, Runnable onNotStored) {
    this.onNotStored = onNotStored;
    this.vertx = vertx;
    this.worker = worker;
    this.session = session;
    this.options = new DeliveryOptions().setLocalOnly(true).setSendTimeout(timeoutMillis);
    this.broken =
        new BrokenReports(
            (millis, task) -> vertx.setTimer(millis, timer -> task.run()),
            this::request,
            this::sendWaiting);
  }

  /** Sets a listener for each report that a coordinator has stored. */
  void whenStored(Consumer<Command> listener) {
    storedListener = listener;
  }

  /** Number of results that no coordinator has confirmed yet. */
  int unacknowledged() {
    return unacknowledged;
  }

  /** Memory of the long results that no coordinator has confirmed yet. */
  long longResultBytes() {
    return longResultBytes;
  }

  /** Whether reports from a broken stream are being repeated. Other messages must wait for them. */
  boolean isRecovering() {
    return broken.needsStream();
  }

  void add(int partition, Command report) {
    if (report instanceof Command.ConfirmEnd end
        && !unstoredEnds.add(new AttemptId(end.task(), end.attempt()))) {
      return;
    }
    if (report instanceof Command.EndAttempt end) {
      countIfLong(end);
    }
    waiting.computeIfAbsent(partition, p -> new ArrayList<>()).add(report);
    unacknowledged++;
    if (!sendScheduled) {
      sendScheduled = true;
      vertx.runOnContext(event -> sendWaiting());
    }
  }

  private void countIfLong(Command.EndAttempt report) {
    int result = report instanceof Command.CompleteTask done ? done.result().length : 0;
    int bytes = result + (report.log().isLong() ? report.log().size() : 0);
    if (bytes > SHORT_RESULT_BYTES
        && longResults.putIfAbsent(new AttemptId(report.task(), report.attempt()), bytes) == null) {
      longResultBytes += bytes;
    }
  }

  /** Returns a task to its coordinator, which gives it to another worker. */
  void release(Assignment assignment, String reason, AttemptProgress progress) {
    releaseReason = reason;
    add(
        assignment.partition(),
        new Command.ReleaseTask(assignment.task(), assignment.attempt(), progress));
  }

  /**
   * Returns a task that was interrupted. A task with {@code at_most_once} fails, because it may
   * have had its effect.
   *
   * @param stopsCommand whether the task is a command, and the worker stops
   */
  void giveBack(Assignment assignment, String reason, boolean stopsCommand) {
    if (!assignment.atMostOnce()) {
      release(
          assignment,
          reason,
          stopsCommand ? AttemptProgress.COMMAND_STOPPED : AttemptProgress.BEGUN);
      return;
    }
    String message =
        "attempt "
            + assignment.attempt()
            + " was interrupted: "
            + reason
            + "; the task does not start again, because it has the option at_most_once";
    add(
        assignment.partition(),
        new Command.FailTask(
            assignment.task(), assignment.attempt(), TaskError.WORKER_LOST.code(), message, false));
  }

  private void sendWaiting() {
    sendScheduled = false;
    for (int partition : List.copyOf(waiting.keySet())) {
      List<Command> reports = broken.holdsBack(partition) ? null : waiting.remove(partition);
      if (reports != null) {
        LinkBudget.parts(reports, ReportSender::bytesOf)
            .forEach(
                part ->
                    send(
                        new ReportBatch(
                            partition, worker, session, List.copyOf(part), releaseReason)));
      }
    }
    if (waiting.isEmpty()) {
      releaseReason = "";
    }
  }

  /** Returns about the size of a report in a message. A character has up to three bytes. */
  private static long bytesOf(Command report) {
    long bytes = REPORT_BYTES + (report instanceof Command.EndAttempt end ? end.log().size() : 0);
    if (report instanceof Command.FailTask failed) {
      return bytes + 3L * (failed.message().length() + failed.details().length());
    }
    return bytes + (report instanceof Command.CompleteTask done ? done.result().length : 0);
  }

  private void send(ReportBatch batch) {
    request(batch)
        .onFailure(
            failure -> {
              if (BrokenReports.isBreak(failure)) {
                broken.add(batch);
              } else {
                vertx.setTimer(RETRY_MILLIS, timer -> send(batch));
              }
            });
  }

  private Future<?> request(ReportBatch batch) {
    return vertx
        .eventBus()
        .request(Addresses.coordinate(batch.partition()), batch, options)
        .onSuccess(reply -> onStored(batch))
        .onFailure(failure -> onNotStored.run());
  }

  private void onStored(ReportBatch batch) {
    unacknowledged -= batch.reports().size();
    for (Command report : batch.reports()) {
      storedListener.accept(report);
      if (longResultBytes > 0 && report instanceof Command.EndAttempt end) {
        Integer bytes = longResults.remove(new AttemptId(end.task(), end.attempt()));
        longResultBytes -= bytes == null ? 0 : bytes;
      }
      if (report instanceof Command.ConfirmEnd end) {
        unstoredEnds.remove(new AttemptId(end.task(), end.attempt()));
      }
    }
  }
}
