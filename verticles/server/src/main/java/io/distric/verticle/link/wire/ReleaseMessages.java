package io.distric.verticle.link.wire;

import io.distric.command.Command.ReleaseTask.Progress;
import io.distric.grpc.v1.Released;
import java.util.List;

/** Converts how far an attempt has come that a worker hands back. */
final class ReleaseMessages {

  /** Workers of older releases name no progress. Only their refusals begin with these reasons. */
  private static final List<String> REFUSALS =
      List.of(
          "no free slot",
          "the inputs of the running tasks fill",
          "the worker cannot start another thread");

  private ReleaseMessages() {}

  static Released encode(Progress progress, String reason) {
    return Released.newBuilder()
        .setReason(reason)
        .setProgress(
            switch (progress) {
              case REFUSED -> Released.Progress.PROGRESS_REFUSED;
              case BEGUN -> Released.Progress.PROGRESS_BEGUN;
              case COMMAND_STOPPED -> Released.Progress.PROGRESS_COMMAND_STOPPED;
            })
        .build();
  }

  static Progress decode(Released report) {
    return switch (report.getProgress()) {
      case PROGRESS_REFUSED -> Progress.REFUSED;
      case PROGRESS_BEGUN, UNRECOGNIZED -> Progress.BEGUN;
      case PROGRESS_COMMAND_STOPPED -> Progress.COMMAND_STOPPED;
      case PROGRESS_UNKNOWN ->
          REFUSALS.stream().anyMatch(report.getReason()::startsWith)
              ? Progress.REFUSED
              : Progress.BEGUN;
    };
  }
}
