package io.distric.worker;

import io.distric.grpc.v1.Ended;
import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.Report;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Follows attempts from their interrupt or report until the worker can forget them, and tells the
 * leader when their code has returned. Confined to the loop.
 */
final class Endings {

  private final BiConsumer<Integer, Report> reports;

  /** The interrupted attempts whose code has not returned. The slots limit their number. */
  private final Set<Attempt.Id> lingering = new HashSet<>();

  /** The attempts for which a leader has asked, until the answer is stored. */
  private final Set<Attempt.Id> awaited = new HashSet<>();

  private final Set<Attempt.Id> unstored = new HashSet<>();

  /** When attempts have ended, the earliest first. */
  private final Map<Attempt.Id, Long> endedAt = new LinkedHashMap<>();

  /** The logs of ended attempts that have lines which no report has carried. */
  private final Map<Attempt.Id, Log> lateLogs = new HashMap<>();

  /**
   * Knows no attempts yet.
   *
   * @param reports gets each report with the number of its partition
   */
  Endings(BiConsumer<Integer, Report> reports) {
    this.reports = reports;
  }

  boolean knows(Attempt.Id id) {
    return lingering.contains(id)
        || awaited.contains(id)
        || unstored.contains(id)
        || endedAt.containsKey(id);
  }

  /** Whether a leader waits for the end of an attempt. */
  boolean isAwaited() {
    return !awaited.isEmpty();
  }

  void report(Attempt attempt, Report report) {
    unstored.add(attempt.id());
    attempt.log().reported(report.getLog());
    reports.accept(attempt.partition(), report);
  }

  void interrupted(Attempt attempt) {
    lingering.add(attempt.id());
  }

  /** Notes that the code of an interrupted attempt has returned. */
  void returned(Attempt attempt) {
    Attempt.Id id = attempt.id();
    lingering.remove(id);
    remember(id);
    attempt.log().unreported().ifPresent(log -> lateLogs.put(id, log));
    if (awaited.contains(id)) {
      confirm(attempt.partition(), id);
    }
  }

  /** Answers the question of a leader about an attempt that is interrupted, ended or unknown. */
  void await(int partition, Attempt.Id id) {
    if (awaited.add(id) && !lingering.contains(id)) {
      confirm(partition, id);
    }
  }

  private void confirm(int partition, Attempt.Id id) {
    Report.Builder report =
        Report.newBuilder()
            .setTask(id.task())
            .setAttempt(id.number())
            .setEnded(Ended.getDefaultInstance());
    Optional.ofNullable(lateLogs.remove(id)).ifPresent(report::setLog);
    reports.accept(partition, report.build());
  }

  void stored(Report report) {
    Attempt.Id id = new Attempt.Id(report.getTask(), report.getAttempt());
    (report.hasEnded() ? awaited : unstored).remove(id);
    remember(id);
  }

  private void remember(Attempt.Id id) {
    endedAt.remove(id);
    endedAt.put(id, System.nanoTime());
  }

  /** Forgets the attempts that have ended more than a lease ago. */
  void forgetOld(long leaseNanos) {
    Iterator<Map.Entry<Attempt.Id, Long>> all = endedAt.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Attempt.Id, Long> oldest = all.next();
      if (System.nanoTime() - oldest.getValue() <= leaseNanos) {
        return;
      }
      // The leader asks for the end only after it has stored the report.
      if (!unstored.contains(oldest.getKey())) {
        lateLogs.remove(oldest.getKey());
      }
      all.remove();
    }
  }
}
