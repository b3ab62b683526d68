package io.distric.verticle.link.wire;

import io.distric.grpc.v1.Guard;
import io.distric.protocol.TaskReferences.TaskGuard;
import java.util.List;

/** Converts a {@link TaskGuard} to and from Protocol Buffers. */
final class GuardMessages {

  private GuardMessages() {}

  static Guard encode(TaskGuard guard) {
    Guard.Builder encoded =
        Guard.newBuilder()
            .setInstance(WorkerMessages.encode(guard.instance()))
            .setChooser(guard.chooser())
            .addAllWritten(guard.written());
    for (TaskGuard.Read read : guard.reads()) {
      encoded.addReads(Guard.Read.newBuilder().addAllPath(read.path()).setByStep(read.byStep()));
    }
    return encoded.build();
  }

  static TaskGuard decode(Guard guard) {
    return new TaskGuard(
        WorkerMessages.id(guard.getInstance()),
        guard.getChooser(),
        List.copyOf(guard.getWrittenList()),
        guard.getReadsList().stream()
            .map(read -> new TaskGuard.Read(List.copyOf(read.getPathList()), read.getByStep()))
            .toList());
  }
}
