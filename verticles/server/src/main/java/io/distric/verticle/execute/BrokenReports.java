package io.distric.verticle.execute;

import io.distric.command.Command;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.ReportBatch;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the batches of reports whose stream broke before their acknowledgement. Confined to the
 * worker's context.
 *
 * <p>A proxy can limit the bytes of a stream, so that an unchanged batch would never pass. Each
 * break therefore halves the batch, and the parts are sent one after the other. A single large
 * report waits longer after each break, which shows whether the stream stays open without it.
 */
final class BrokenReports {

  private static final Logger LOG = LoggerFactory.getLogger(BrokenReports.class);

  /** A report up to this size is never replaced by a failure. */
  static final int SMALL_BYTES = 64 << 10;

  /** Number of streams in a row that a report must break before it is replaced by a failure. */
  private static final int STRIKES_MAX = 3;

  /** After this number of breaks, a large report lets the other reports go first. */
  private static final int BREAKS_MAX = 5;

  /** Wait of a large report after its first break. It doubles with each further one. */
  private static final long QUIET_MILLIS = 500;

  private final Timer timer;
  private final Function<ReportBatch, Future<?>> send;
  private final Runnable onProgress;

  /** The first part is on its way, or waits for a timer. */
  private final ArrayDeque<ReportBatch> parts = new ArrayDeque<>();

  /** The partitions whose last part has failed without a break, for example without a leader. */
  private final Set<Integer> unavailable = new HashSet<>();

  /** How often a stream broke with the first part. */
  private int breaks;

  /** How often in a row the first part was the probable cause. */
  private int strikes;

  /** Runs tasks later, on the worker's context. */
  interface Timer {
    void after(long millis, Runnable task);
  }

  /**
   * Creates an empty queue.
   *
   * @param send succeeds when a batch is stored
   * @param onProgress is run each time that a part leaves the queue
   */
  BrokenReports(Timer timer, Function<ReportBatch, Future<?>> send, Runnable onProgress) {
    this.timer = timer;
    this.send = send;
    this.onProgress = onProgress;
  }

  /** Whether a batch has failed because its stream broke. */
  static boolean isBreak(Throwable failure) {
    return hasCode(failure, ReportBatch.STREAM_BROKEN)
        || hasCode(failure, ReportBatch.BROKE_STREAM);
  }

  private static boolean hasCode(Throwable failure, int code) {
    return failure instanceof ReplyException reply && reply.failureCode() == code;
  }

  /**
   * Whether a part needs its stream for itself. Other messages on it would hide the cause of a
   * break.
   */
  boolean needsStream() {
    return parts.stream().anyMatch(part -> !unavailable.contains(part.partition()));
  }

  /** Whether the new reports of a partition must wait. */
  boolean holdsBack(int partition) {
    return needsStream() || parts.stream().anyMatch(part -> part.partition() == partition);
  }

  /** Takes over a batch whose stream broke. A long log must not make its task fail. */
  void add(ReportBatch batch) {
    unavailable.remove(batch.partition());
    halves(batch.withLogs(report -> report.log().shortened())).forEach(this::enqueue);
  }

  private void enqueue(ReportBatch part) {
    if (parts.isEmpty()) {
      timer.after(ReportSender.RETRY_MILLIS, this::sendFirst);
    }
    parts.add(part);
  }

  private void sendFirst() {
    send.apply(parts.getFirst()).onSuccess(stored -> onStored()).onFailure(this::onFailure);
  }

  private void onStored() {
    unavailable.remove(parts.getFirst().partition());
    sendNext();
  }

  private void sendNext() {
    removeFirst();
    onProgress.run();
    if (!parts.isEmpty()) {
      sendFirst();
    }
  }

  private void removeFirst() {
    parts.removeFirst();
    breaks = 0;
    strikes = 0;
  }

  private void onFailure(Throwable failure) {
    ReportBatch part = parts.getFirst();
    if (isBreak(failure)) {
      unavailable.remove(part.partition());
    } else {
      unavailable.add(part.partition());
    }
    if (!isBreak(failure) || breaks == BREAKS_MAX) {
      // For example, its partition has no leader. That must not delay the other partitions.
      timer.after(ReportSender.RETRY_MILLIS, () -> enqueue(part));
      sendNext();
      return;
    }
    long waitMillis = ReportSender.RETRY_MILLIS;
    if (part.reports().size() > 1) {
      replaceFirst(halves(part));
    } else if (part.reports().getFirst() instanceof Command.EndAttempt report
        && bytes(report) > SMALL_BYTES) {
      strikes = hasCode(failure, ReportBatch.BROKE_STREAM) ? strikes + 1 : 0;
      if (strikes == STRIKES_MAX) {
        replaceFirst(List.of(part.with(List.of(tooLarge(report)))));
      } else {
        waitMillis = QUIET_MILLIS << breaks++;
      }
    }
    timer.after(waitMillis, this::sendFirst);
  }

  private void replaceFirst(List<ReportBatch> others) {
    removeFirst();
    others.reversed().forEach(parts::addFirst);
  }

  private static List<ReportBatch> halves(ReportBatch batch) {
    List<Command> reports = batch.reports();
    int half = reports.size() / 2;
    return half == 0
        ? List.of(batch)
        : List.of(
            batch.with(reports.subList(0, half)),
            batch.with(reports.subList(half, reports.size())));
  }

  private static long bytes(Command.EndAttempt report) {
    long bytes = report.log().size();
    if (report instanceof Command.FailTask failed) {
      return bytes + failed.message().length() + failed.details().length();
    }
    return report instanceof Command.CompleteTask done ? bytes + done.result().length : bytes;
  }

  private static Command tooLarge(Command.EndAttempt report) {
    String message =
        ("the task has run, but its report of %d bytes has broken %d streams to the coordinator."
                + " Probably a proxy limits their size; in nginx, set client_max_body_size 0")
            .formatted(bytes(report), STRIKES_MAX);
    LOG.warn("Task {} fails: {}", report.task(), message);
    String code = TaskError.RESULT_TOO_LARGE.code();
    return new Command.FailTask(report.task(), report.attempt(), code, message, false)
        .withLog(report.log());
  }
}
