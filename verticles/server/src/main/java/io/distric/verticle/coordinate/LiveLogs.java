package io.distric.verticle.coordinate;

import io.distric.command.Command;
import io.distric.command.LogLines;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.HostSession;
import io.distric.protocol.LiveLogBatch;
import io.distric.protocol.ReportBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The lines that running attempts have sent to the leader. They are only in its memory until the
 * attempt ends. Confined to the partition's context.
 */
final class LiveLogs {

  /**
   * Maximum size of the lines of a partition. Beyond it, new lines are only counted. Long logs are
   * shortened from half of it on.
   */
  static final int BYTES_MAX = 16 << 20;

  private final Map<UUID, Running> byTask = new HashMap<>();
  private final List<Command.KeepLog> unreported = new ArrayList<>();
  private long bytes;

  private record Running(int attempt, String session, LogLines log) {}

  /** An attempt was sent to its worker, perhaps not for the first time. */
  void started(Assignment assignment) {
    Running known = byTask.get(assignment.task());
    if (known == null || known.attempt != assignment.attempt()) {
      cancelled(assignment.task());
      byTask.put(
          assignment.task(),
          new Running(assignment.attempt(), assignment.session(), LogLines.NONE));
    }
  }

  /** Adds lines. Returns false if it has ignored some, because the worker does not run them. */
  boolean add(LiveLogBatch batch) {
    boolean all = true;
    for (Map.Entry<AttemptId, LogLines> sent : batch.logs().entrySet()) {
      all &= add(sent.getKey(), batch.session(), sent.getValue());
    }
    return all;
  }

  private boolean add(AttemptId id, String session, LogLines lines) {
    Running known = byTask.get(id.task());
    if (known == null
        || known.attempt != id.attempt()
        || !(known.session.equals(session) || known.session.equals(HostSession.of(session)))) {
      return false;
    }
    LogLines joined = known.log.join(lines);
    bytes -= known.log.size();
    LogLines wanted = bytes + joined.size() > BYTES_MAX / 2 ? joined.shortened() : joined;
    LogLines kept = bytes + wanted.size() > BYTES_MAX ? wanted.withoutLines() : wanted;
    bytes += kept.size();
    byTask.put(id.task(), new Running(known.attempt, session, kept));
    return true;
  }

  /** Returns the lines of an attempt; none if it does not run. */
  LogLines find(AttemptId id) {
    Running known = byTask.get(id.task());
    return known == null || known.attempt != id.attempt() ? LogLines.NONE : known.log;
  }

  /** Returns reports with the earlier lines of their attempts. */
  ReportBatch addTo(ReportBatch batch) {
    return batch.withLogs(
        report -> report.log().join(find(new AttemptId(report.task(), report.attempt()))));
  }

  /** Forgets the attempts that the reports in an applied entry have ended. */
  void applied(List<CommandQueue.Slice> slices) {
    for (CommandQueue.Slice slice : slices) {
      if (slice.work() instanceof Work.Reports reports) {
        reports.commands().subList(slice.from(), slice.to()).forEach(this::reported);
      }
    }
  }

  void reported(Command report) {
    if (report instanceof Command.EndAttempt ended) {
      end(ended.task(), ended.attempt(), ended.log().written());
    } else if (report instanceof Command.ReleaseTask released) {
      end(released.task(), released.attempt(), 0);
    }
  }

  /** The engine has given up the running attempt of a task, if there is one. */
  void cancelled(UUID task) {
    Running known = byTask.get(task);
    if (known != null) {
      end(task, known.attempt, 0);
    }
  }

  /** Worker sessions have ended, and with them their attempts. */
  void lost(List<String> sessions) {
    Set<String> lost = Set.copyOf(sessions);
    byTask.entrySet().stream()
        .filter(entry -> lost.contains(entry.getValue().session))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(this::cancelled);
  }

  private void end(UUID task, int attempt, long storedLines) {
    Running known = byTask.get(task);
    if (known == null || known.attempt != attempt) {
      return;
    }
    byTask.remove(task);
    bytes -= known.log.size();
    if (known.log.written() > storedLines) {
      unreported.add(new Command.KeepLog(task, attempt, known.log));
    }
  }

  /** Returns the commands that store the lines which ended attempts have not reported. */
  List<Command> takeUnreported() {
    List<Command> taken = List.copyOf(unreported);
    unreported.clear();
    return taken;
  }

  /** Forgets all attempts. Workers send their lines again to a new leader. */
  void clear() {
    byTask.clear();
    unreported.clear();
    bytes = 0;
  }
}
