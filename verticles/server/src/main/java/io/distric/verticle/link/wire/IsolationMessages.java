package io.distric.verticle.link.wire;

import com.google.protobuf.UnknownFieldSet;
import io.distric.api.WorkerFeature;
import io.distric.dsl.ast.Isolation;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.TaskType;
import io.distric.protocol.WorkerHello;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the isolation of tasks to and from Protocol Buffers. */
final class IsolationMessages {

  // Only our own workers use these fields, so they are no part of the published protocol.
  private static final int SAFE_DEFAULTS = 1100;
  private static final Map<WorkerFeature, Integer> FEATURES =
      new EnumMap<>(Map.of(WorkerFeature.ISOLATION, 1101, WorkerFeature.ISOLATED_BY_DEFAULT, 1102));

  private IsolationMessages() {}

  private static UnknownFieldSet flag(int number) {
    return UnknownFieldSet.newBuilder().mergeVarintField(number, 1).build();
  }

  static TaskType.Builder add(WorkerHello.Slots slots, TaskType.Builder type) {
    slots.features().stream()
        .map(FEATURES::get)
        .filter(Objects::nonNull)
        .forEach(number -> type.mergeUnknownFields(flag(number)));
    return type.setIsolates(slots.isolatedCapacity() > 0)
        .setIsolatedSlots(slots.isolatedCapacity());
  }

  static List<WorkerFeature> features(TaskType type) {
    return FEATURES.entrySet().stream()
        .filter(
            it ->
                type.getUnknownFields().hasField(it.getValue())
                    || (it.getKey() == WorkerFeature.ISOLATION && type.getIsolates()))
        .map(Map.Entry::getKey)
        .toList();
  }

  static boolean hasSafeDefaults(Assignment assignment) {
    return assignment.getUnknownFields().hasField(SAFE_DEFAULTS);
  }

  /** Returns how many isolated attempts of a type a worker runs at once. */
  static int capacity(TaskType type) {
    if (!type.getIsolates()) {
      return 0;
    }
    return type.getIsolatedSlots() > 0 ? type.getIsolatedSlots() : Integer.MAX_VALUE;
  }

  static Assignment.Builder add(
      io.distric.protocol.Assignment given, Assignment.Builder assignment) {
    if (given.safeDefaults()) {
      assignment.mergeUnknownFields(flag(SAFE_DEFAULTS));
    }
    Isolation isolation = given.isolation();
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
