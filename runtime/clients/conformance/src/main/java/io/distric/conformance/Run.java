package io.distric.conformance;

import com.google.protobuf.ByteString;
import io.distric.client.InstanceHandle;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Status;
import io.distric.client.model.Task;
import io.distric.conformance.Traffic.Seen;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.Report;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A workflow instance with one task, as the API, the proxy and the marks of the task show it.
 *
 * @param file the file to which the task appends its marks
 */
record Run(Trial trial, InstanceHandle instance, Path file) {

  List<String> marks() {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Run awaitMark(String mark) {
    trial.await("the task marks '" + mark + "'", () -> marks().contains(mark));
    return this;
  }

  Run awaitStart() {
    return awaitMark("started 1");
  }

  void expectMarks(String... expected) {
    Expect.equal("the marks of the task", List.of(expected), marks());
  }

  /** Whether an attempt has marked its start, but not its end. */
  boolean isRunning() {
    List<String> marks = marks();
    return 2 * marks.stream().filter(mark -> mark.startsWith("started")).count() > marks.size();
  }

  /** Waits for the first assignment of the task, and returns it in a message without others. */
  Order order() {
    UUID id = UUID.fromString(instance.id());
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
    bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    ByteString wanted = ByteString.copyFrom(bytes.flip());
    return trial.find("a coordinator assigns the task", () -> findOrder(wanted));
  }

  private Optional<Order> findOrder(ByteString wanted) {
    for (Seen<Assignments> seen : trial.proxy().traffic().assignments()) {
      Assignments all = seen.message();
      for (Assignment one : all.getStartList()) {
        if (one.getInstance().equals(wanted)) {
          return Optional.of(
              new Order(trial, seen.coordinator(), all.getPartition(), all.getTerm(), one));
        }
      }
    }
    return Optional.empty();
  }

  /** Waits for the first report about the task. */
  Report report() {
    return order().report();
  }

  /** Waits until the task has completed, and returns its stored result. */
  JsonMap result() {
    Task task = ended();
    Expect.that(task.status() == Status.COMPLETED, "a completed task", task.error());
    return task.json().object("result");
  }

  /** Waits until the task has failed with a code, and returns the stored message. */
  String failure(String code, int attempts) {
    Task task = ended();
    Expect.that(
        task.error().filter(error -> error.code().equals(code)).isPresent(),
        "a task that fails with the code " + code,
        task.error().isPresent() ? task.error().get() : task.result());
    Expect.equal("the number of attempts", (long) attempts, task.attempt());
    return task.error().orElseThrow().message();
  }

  /** Waits until the instance has ended, and returns its task. */
  Task ended() {
    trial.await("the workflow ends", () -> trial.hasEnded(instance));
    return instance.get().tasks().getFirst();
  }
}
