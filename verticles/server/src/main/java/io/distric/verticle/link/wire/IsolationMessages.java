package io.distric.verticle.link.wire;

import io.distric.dsl.ast.Isolation;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.TaskType;
import org.jspecify.annotations.Nullable;

/** Converts the isolation of tasks to and from Protocol Buffers. */
final class IsolationMessages {

  private IsolationMessages() {}

  /** Returns how many isolated attempts of a type a worker runs at once. */
  static int capacity(TaskType type) {
    if (!type.getIsolates()) {
      return 0;
    }
    return type.getIsolatedSlots() > 0 ? type.getIsolatedSlots() : Integer.MAX_VALUE;
  }

  static Assignment.Builder add(@Nullable Isolation isolation, Assignment.Builder assignment) {
    if (isolation == null) {
      return assignment;
    }
    return assignment.setIsolation(
        io.distric.grpc.v1.Isolation.newBuilder()
            .setMemoryBytes(isolation.memoryBytes())
            .setCpuMillis(isolation.cpuMillis())
            .setDenyNetwork(isolation.denyNetwork())
            .setDenyProcesses(isolation.denyProcesses()));
  }

  static @Nullable Isolation decode(Assignment assignment) {
    if (!assignment.hasIsolation()) {
      return null;
    }
    io.distric.grpc.v1.Isolation sent = assignment.getIsolation();
    return new Isolation(
        sent.getMemoryBytes(), sent.getCpuMillis(), sent.getDenyNetwork(), sent.getDenyProcesses());
  }
}
