package io.distric.verticle.link.wire;

import io.distric.api.WorkerFeature;
import io.distric.dsl.ast.Isolation;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.TaskType;
import io.distric.protocol.WorkerHello;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the isolation of tasks to and from Protocol Buffers. */
final class IsolationMessages {

  private IsolationMessages() {}

  static TaskType.Builder add(WorkerHello.Slots slots, TaskType.Builder type) {
    // A worker without Landlock has processes for isolated attempts, but may not accept them.
    boolean accepts = slots.features().contains(WorkerFeature.ISOLATION);
    return type.setIsolates(accepts && slots.isolatedCapacity() > 0)
        .setIsolatedSlots(slots.isolatedCapacity())
        .setAcceptsIsolation(accepts)
        .setIsolatedByDefault(slots.features().contains(WorkerFeature.ISOLATED_BY_DEFAULT));
  }

  static List<WorkerFeature> features(TaskType type) {
    List<WorkerFeature> features = new ArrayList<>();
    if (type.getIsolates() || type.getAcceptsIsolation()) {
      features.add(WorkerFeature.ISOLATION);
    }
    if (type.getIsolatedByDefault()) {
      features.add(WorkerFeature.ISOLATED_BY_DEFAULT);
    }
    return features;
  }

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
