package io.distric.verticle.execute;

import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Records the metrics and the span of each attempt. Confined to the worker's context. */
final class AttemptMeasures {

  private final MeterRegistry meters;
  private final Counter retries;
  private final Map<String, Timer> completions = new HashMap<>();
  private final Map<String, Timer> failures = new HashMap<>();

  AttemptMeasures(MeterRegistry meters) {
    this.meters = meters;
    this.retries = meters.counter(Metrics.TASK_RETRIES);
  }

  void started(Assignment assignment) {
    if (assignment.attempt() > 1) {
      retries.increment();
    }
  }

  void ended(RunningAttempts.Attempt attempt, boolean completed) {
    Assignment assignment = attempt.assignment();
    String status = completed ? "completed" : "failed";
    long nanos = System.nanoTime() - attempt.startNanos();
    (completed ? completions : failures)
        .computeIfAbsent(assignment.type(), type -> timer(type, status))
        .record(nanos, TimeUnit.NANOSECONDS);
    TaskReferences.Connection connection = assignment.references().connection();
    if (connection != null) {
      meters
          .timer(
              Metrics.CONNECTION_DURATION,
              Metrics.CONNECTION,
              connection.name(),
              Metrics.STATUS,
              status)
          .record(nanos, TimeUnit.NANOSECONDS);
    }
    if (attempt.span().isEnabled()) {
      attempt
          .span()
          .close(
              assignment.instance().toString(),
              assignment.task().toString(),
              assignment.step(),
              assignment.type(),
              assignment.attempt(),
              completed);
    }
  }

  private Timer timer(String type, String status) {
    return meters.timer(Metrics.TASK_DURATION, Metrics.TYPE, type, Metrics.STATUS, status);
  }
}
