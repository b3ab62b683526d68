package io.distric.verticle.link.wire;

import io.distric.command.LogLines;
import io.distric.grpc.v1.LiveLog;
import io.distric.grpc.v1.LiveLogs;
import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import io.distric.protocol.AttemptId;
import io.distric.protocol.LiveLogBatch;
import io.distric.task.api.TaskLog;
import java.util.HashMap;
import java.util.Map;

/** Converts the logs of attempts to and from Protocol Buffers. */
public final class LogMessages {

  private LogMessages() {}

  public static LiveLogs encode(LiveLogBatch batch) {
    LiveLogs.Builder encoded = LiveLogs.newBuilder().setPartition(batch.partition());
    batch
        .logs()
        .forEach(
            (attempt, log) ->
                encoded.addAttempts(
                    LiveLog.newBuilder()
                        .setTask(WorkerMessages.encode(attempt.task()))
                        .setAttempt(attempt.attempt())
                        .setLog(encode(log))));
    return encoded.build();
  }

  static Log encode(LogLines log) {
    Log.Builder encoded = Log.newBuilder().setDropped(log.dropped());
    for (LogLines.Line line : log.lines()) {
      encoded.addLines(
          LogLine.newBuilder()
              .setTimeMillis(line.time())
              .setLevel(encode(line.level()))
              .setText(line.text()));
    }
    return encoded.build();
  }

  private static LogLine.Level encode(TaskLog.Level level) {
    return switch (level) {
      case DEBUG -> LogLine.Level.LEVEL_DEBUG;
      case INFO -> LogLine.Level.LEVEL_INFO;
      case WARN -> LogLine.Level.LEVEL_WARN;
      case ERROR -> LogLine.Level.LEVEL_ERROR;
    };
  }

  /**
   * Decodes the new lines of running attempts.
   *
   * @throws IllegalArgumentException if the id of a task is invalid
   */
  public static LiveLogBatch decode(LiveLogs message, String session) {
    Map<AttemptId, LogLines> logs = new HashMap<>();
    for (LiveLog each : message.getAttemptsList()) {
      AttemptId attempt = new AttemptId(WorkerMessages.id(each.getTask()), each.getAttempt());
      logs.merge(attempt, decode(each.getLog()), LogLines::join);
    }
    return new LiveLogBatch(message.getPartition(), session, logs);
  }

  /** Decodes a log. If it is above the limits, cuts lines and drops the first ones. */
  static LogLines decode(Log log) {
    LogLines.Builder lines =
        new LogLines.Builder().extended().dropped(Integer.toUnsignedLong(log.getDropped()));
    for (LogLine line : log.getLinesList()) {
      lines.add(line.getTimeMillis(), decode(line.getLevel()), line.getText());
    }
    return lines.build();
  }

  private static TaskLog.Level decode(LogLine.Level level) {
    return switch (level) {
      case LEVEL_DEBUG -> TaskLog.Level.DEBUG;
      case LEVEL_INFO, UNRECOGNIZED -> TaskLog.Level.INFO;
      case LEVEL_WARN -> TaskLog.Level.WARN;
      case LEVEL_ERROR -> TaskLog.Level.ERROR;
    };
  }
}
