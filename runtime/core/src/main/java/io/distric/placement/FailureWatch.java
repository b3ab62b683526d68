package io.distric.placement;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses workers whose tasks fail much more often than tasks of the same types on other workers.
 *
 * <p>A pause begins when, within about a minute, 20 tasks of the worker have failed, which are at
 * least half of its tasks and three times as many as on other workers. After the pause, the worker
 * gets one task at a time until one succeeds. If another one fails first, the next pause is twice
 * as long. A worker is paused only if others can take over, and for a host that it cannot reach
 * only if others complete such tasks. Confined to its owner's context.
 */
final class FailureWatch {

  private static final Logger LOG = LoggerFactory.getLogger(FailureWatch.class);

  private static final int FAILED_MIN = 20;
  private static final int TIMES_OTHERS = 3;
  private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(30);
  private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  /** All counts are halved at this interval, so that they describe about the last minute. */
  private static final long HALVE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Collection<WorkerSession> sessions;
  private long halvedAt;

  /**
   * Creates a watch.
   *
   * @param sessions a live view of all sessions
   */
  FailureWatch(Collection<WorkerSession> sessions) {
    this.sessions = sessions;
  }

  /** How a task has ended. */
  enum Outcome {
    COMPLETED,
    FAILED,
    UNREACHABLE
  }

  /** Counts a task that a worker has ended. */
  void ended(WorkerSession session, String type, Outcome outcome, long nanos) {
    boolean failed = outcome != Outcome.COMPLETED;
    WorkerSession.Type counts = session.type(type);
    counts.ended++;
    counts.failed += failed ? 1 : 0;
    if (session.trial) {
      session.trial = false;
      if (failed && othersDoBetter(session, type, outcome)) {
        pause(session, "its first task after a pause failed", nanos);
      } else {
        session.pauseNanos = 0;
        LOG.info("Worker '{}' gets tasks as usual again", session.worker);
        update(nanos);
      }
    } else if (failed && !session.paused()) {
      judge(session, type, outcome, nanos);
    }
  }

  private boolean othersDoBetter(WorkerSession session, String type, Outcome outcome) {
    double ifUnknown = outcome == Outcome.UNREACHABLE ? 1 : 0;
    return othersOffer(type, session.worker)
        && TIMES_OTHERS * failingShare(type, session, ifUnknown) <= 1;
  }

  /** Ends pauses whose time is over. Call it several times a second. */
  void update(long nanos) {
    if (nanos - halvedAt > HALVE_NANOS) {
      halvedAt = nanos;
      sessions.forEach(session -> session.types.values().forEach(WorkerSession.Type::halve));
    }
    for (WorkerSession session : sessions) {
      if (session.paused() && nanos - session.pausedUntil >= 0) {
        session.pauseReason = "";
        session.trial = true;
      }
      boolean limited = session.paused() || session.trial;
      session.types.forEach(
          (name, type) -> type.avoided = limited && othersOffer(name, session.worker));
    }
  }

  private boolean othersOffer(String name, String worker) {
    return sessions.stream()
        .filter(other -> !other.worker.equals(worker) && !other.paused() && !other.trial)
        .anyMatch(other -> !other.silent && !other.failed && other.offers(name));
  }

  /** Returns the reasons of all pauses by worker. */
  Map<String, String> paused() {
    Map<String, String> paused = new TreeMap<>();
    for (WorkerSession session : sessions) {
      if (session.paused()) {
        paused.put(session.worker, session.pauseReason);
      }
    }
    return paused;
  }

  private void judge(WorkerSession session, String last, Outcome outcome, long nanos) {
    int ended = 0;
    int failed = 0;
    double expected = 0;
    for (Map.Entry<String, WorkerSession.Type> type : session.types.entrySet()) {
      ended += type.getValue().ended;
      failed += type.getValue().failed;
      expected += type.getValue().ended * failingShare(type.getKey(), session, 0);
    }
    if (failed >= FAILED_MIN
        && 2 * failed >= ended
        && failed >= TIMES_OTHERS * expected
        && othersDoBetter(session, last, outcome)) {
      pause(session, "%d of its last %d tasks failed".formatted(failed, ended), nanos);
    }
  }

  private double failingShare(String type, WorkerSession except, double ifUnknown) {
    int ended = 0;
    int failed = 0;
    for (WorkerSession session : sessions) {
      WorkerSession.Type counts = session.types.get(type);
      if (counts != null && !session.worker.equals(except.worker)) {
        ended += counts.ended;
        failed += counts.failed;
      }
    }
    return ended == 0 ? ifUnknown : (double) failed / ended;
  }

  private void pause(WorkerSession session, String reason, long nanos) {
    session.pauseNanos = Math.clamp(2 * session.pauseNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
    session.pausedUntil = nanos + session.pauseNanos;
    session.pauseReason = reason;
    session.types.values().forEach(WorkerSession.Type::clear);
    LOG.warn(
        "Worker '{}' is paused for {} s, because {}. It gets new tasks only if no other worker can"
            + " run them",
        session.worker,
        TimeUnit.NANOSECONDS.toSeconds(session.pauseNanos),
        reason);
    update(nanos);
  }
}
