package io.distric.conformance;

import com.google.protobuf.ByteString;
import io.distric.client.json.Json;
import io.distric.conformance.Traffic.Seen;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.AwaitedEnd;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Report;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * An assignment that a leader has sent. The proxy can send it again, also with changes.
 *
 * @param leader index of the coordinator
 */
record Order(Trial trial, int leader, int partition, long term, Assignment assignment) {

  /** Returns a message of the same leader that has no tasks yet. */
  Assignments.Builder message() {
    return Assignments.newBuilder().setPartition(partition).setTerm(term);
  }

  void send(Assignments.Builder message) {
    trial.proxy().send(leader, CoordinatorMessage.newBuilder().setAssignments(message));
  }

  Order send() {
    send(message().addStart(assignment));
    return this;
  }

  /** Asks for the end of this attempt. */
  Order sendAwaited() {
    send(
        message()
            .addAwaited(
                AwaitedEnd.newBuilder()
                    .setTask(assignment.getTask())
                    .setAttempt(assignment.getAttempt())));
    return this;
  }

  Order withTerm(long other) {
    return new Order(trial, leader, partition, other, assignment);
  }

  Order withAttempt(int attempt) {
    return with(assignment.toBuilder().setAttempt(attempt));
  }

  /** Returns an order for another task that waits. No coordinator knows this task. */
  Order forOtherTask(Path marks, long millis) {
    String input = Json.write(Map.of("file", marks.toString(), "millis", millis));
    return with(
        assignment.toBuilder()
            .setTask(ByteString.fromHex(UUID.randomUUID().toString().replace("-", "")))
            .setInput(ByteString.copyFromUtf8(input)));
  }

  Order with(Assignment.Builder changed) {
    return new Order(trial, leader, partition, term, changed.build());
  }

  /** Waits until the worker has handled all earlier messages of this leader. */
  void awaitHandled() {
    forOtherTask(trial.lane().newFile(), 0).sendUntilReported();
  }

  /** Sends this assignment on each new stream of the leader, as the leader would do. */
  void sendUntilReported() {
    Set<Relay> used = new HashSet<>();
    trial.await(
        "the worker runs and reports the next task",
        () -> {
          for (Proxy.Stream stream : trial.proxy().streams()) {
            if (stream.relay().coordinator() == leader && used.add(stream.relay())) {
              send();
            }
          }
          return !reports().isEmpty();
        });
  }

  List<Seen<Report>> reports() {
    return trial.proxy().traffic().reports(assignment.getTask());
  }

  /** Waits until the worker confirms the end of this attempt. */
  Seen<Report> ended() {
    return trial.find(
        "the worker reports attempt " + assignment.getAttempt() + " of the task as ended",
        () ->
            reports().stream()
                .filter(it -> it.message().getAttempt() == assignment.getAttempt())
                .filter(it -> it.message().hasEnded())
                .findFirst());
  }

  /** Waits for the first report about this attempt. */
  Report report() {
    return trial.find(
        "the worker reports attempt " + assignment.getAttempt() + " of the task",
        () ->
            reports().stream()
                .map(Seen::message)
                .filter(report -> report.getAttempt() == assignment.getAttempt())
                .findFirst());
  }
}
