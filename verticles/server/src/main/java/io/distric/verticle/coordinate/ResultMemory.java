package io.distric.verticle.coordinate;

import io.distric.command.Command;
import io.distric.command.LogLines;
import io.distric.protocol.ReportBatch;
import java.util.List;

/**
 * Limits the memory that results of open workflow instances take. At the limit {@code
 * coordinate.openBytesMax} new messages are refused. Open instances continue up to 1.5 times the
 * limit. Above it, tasks with long results fail, so that their instances end and free memory. Log
 * lines are dropped from half of the limit on, so that they never cause refusals. Long logs are
 * shortened from a quarter on. Immutable.
 */
final class ResultMemory {

  /** Results up to this length are always accepted: a failure would take as much memory. */
  private static final int SHORT_BYTES = 1024;

  /** With a small limit, a few instances can exceed the memory for results. */
  private static final long SIGNAL_BYTES_MIN = 8 << 20;

  private final long bytesMax;
  private final long logBytesMax;
  private final int longLogBytesMax;

  /**
   * Creates the limit for results.
   *
   * @param openBytesMax memory of open instances at which new messages are refused
   * @param foundBytes the same, or the larger memory of the instances that the leader has found
   * @param entryBytesMax maximum size of an entry of the replicated log
   */
  ResultMemory(long openBytesMax, long foundBytes, int entryBytesMax) {
    this.bytesMax = foundBytes + openBytesMax / 2;
    this.logBytesMax = openBytesMax / 2;
    // A report must fit into one entry, and its result can take half of that.
    this.longLogBytesMax = entryBytesMax / 4;
  }

  /**
   * Drops log lines if memory is short, and replaces long results by failures if it is full.
   *
   * @param openBytes memory that open instances take
   */
  ReportBatch limit(ReportBatch batch, long openBytes) {
    if (openBytes < logBytesMax) {
      long[] taken = {openBytes};
      return batch.withLogs(
          report -> {
            LogLines log = fitting(report.log(), taken[0]);
            taken[0] += log.size();
            return log;
          });
    }
    List<Command> reports =
        batch.reports().stream()
            .map(ResultMemory::withoutLines)
            .map(report -> openBytes < bytesMax ? report : withoutLongResult(report))
            .toList();
    return new ReportBatch(
        batch.partition(), batch.worker(), batch.session(), reports, batch.releaseReason());
  }

  /** Drops the lines of a command of the leader if memory is short. */
  Command limit(Command keepLog, long openBytes) {
    return openBytes < logBytesMax && keepLog instanceof Command.KeepLog keep
        ? keep.withLog(fitting(keep.log(), openBytes))
        : withoutLines(keepLog);
  }

  private LogLines fitting(LogLines log, long openBytes) {
    boolean fits = log.size() <= longLogBytesMax && openBytes + log.size() <= logBytesMax / 2;
    return fits ? log : log.shortened();
  }

  /** Returns whether instances have memory for further signals, which they may have to buffer. */
  boolean takesSignals(long openBytes) {
    return openBytes < bytesMax + SIGNAL_BYTES_MIN;
  }

  private static Command withoutLines(Command report) {
    return report instanceof Command.EndAttempt ended && !ended.log().isEmpty()
        ? ended.withLog(ended.log().withoutLines())
        : report;
  }

  private Command withoutLongResult(Command report) {
    return report instanceof Command.CompleteTask(var task, var attempt, var result, var log)
            && result.length > SHORT_BYTES
        ? new Command.FailTask(
                task,
                attempt,
                "result_too_large",
                "the result has "
                    + result.length
                    + " bytes, and open instances take all memory that coordinate.openBytesMax"
                    + " allows",
                false)
            .withLog(log)
        : report;
  }
}
