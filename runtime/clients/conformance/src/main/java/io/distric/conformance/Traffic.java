package io.distric.conformance;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.LiveLog;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.SecretProblems;
import io.distric.grpc.v1.WorkerMessage;
import java.util.ArrayList;
import java.util.List;

/** The messages that have reached the proxy since the start of a case. Thread-safe. */
final class Traffic {

  /**
   * A message, or a part of one.
   *
   * @param coordinator index of the coordinator at the other end of its stream
   * @param nanos time of its arrival, by {@link System#nanoTime}
   */
  record Seen<M>(int coordinator, long nanos, M message) {}

  private final List<Seen<Hello>> hellos = new ArrayList<>();
  private final List<Seen<Report>> reports = new ArrayList<>();
  private final List<Seen<Assignments>> assignments = new ArrayList<>();
  private final List<Seen<LiveLog>> liveLogs = new ArrayList<>();
  private final List<SecretProblems> secretProblems = new ArrayList<>();

  synchronized void add(int coordinator, WorkerMessage message) {
    long now = System.nanoTime();
    if (message.hasHello()) {
      hellos.add(new Seen<>(coordinator, now, message.getHello()));
    }
    if (message.hasSecretProblems()) {
      secretProblems.add(message.getSecretProblems());
    }
    for (LiveLog lines : message.getLiveLogs().getAttemptsList()) {
      liveLogs.add(new Seen<>(coordinator, now, lines));
    }
    for (Report report : message.getReports().getReportsList()) {
      reports.add(new Seen<>(coordinator, now, report));
    }
  }

  synchronized void add(int coordinator, CoordinatorMessage message) {
    if (message.hasAssignments()) {
      assignments.add(new Seen<>(coordinator, System.nanoTime(), message.getAssignments()));
    }
  }

  synchronized List<Seen<Hello>> hellos() {
    return List.copyOf(hellos);
  }

  synchronized List<Seen<Report>> reports(ByteString task) {
    return reports.stream().filter(it -> it.message().getTask().equals(task)).toList();
  }

  synchronized List<Seen<LiveLog>> liveLogs(ByteString task) {
    return liveLogs.stream().filter(it -> it.message().getTask().equals(task)).toList();
  }

  synchronized List<Seen<Assignments>> assignments() {
    return List.copyOf(assignments);
  }

  synchronized List<SecretProblems> secretProblems() {
    return List.copyOf(secretProblems);
  }

  synchronized void clearHellos() {
    hellos.clear();
  }

  synchronized void clear() {
    hellos.clear();
    reports.clear();
    liveLogs.clear();
    secretProblems.clear();
    assignments.clear();
  }
}
