package io.distric.verticle.link.wire;

import io.distric.command.Entry.AttemptProgress;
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

  static Released encode(AttemptProgress progress, String reason) {
    return Released.newBuilder()
        .setReason(progress == AttemptProgress.UNKNOWN ? "" : reason)
        .setProgress(
            switch (progress) {
              case REFUSED -> Released.Progress.PROGRESS_REFUSED;
              case UNKNOWN -> Released.Progress.PROGRESS_UNKNOWN;
              case BEGUN -> Released.Progress.PROGRESS_BEGUN;
              case COMMAND_STOPPED -> Released.Progress.PROGRESS_COMMAND_STOPPED;
            })
        .build();
  }

  /**
   * Reads the progress.
   *
   * @param alone whether its batch hands back no other attempt. Older workers give all of them the
   *     reason of the last one
   */
  static AttemptProgress decode(Released report, boolean alone) {
    return switch (report.getProgress()) {
      case PROGRESS_REFUSED -> AttemptProgress.REFUSED;
      case PROGRESS_BEGUN, UNRECOGNIZED -> AttemptProgress.BEGUN;
      case PROGRESS_COMMAND_STOPPED -> AttemptProgress.COMMAND_STOPPED;
      case PROGRESS_UNKNOWN ->
          alone && REFUSALS.stream().anyMatch(report.getReason()::startsWith)
              ? AttemptProgress.REFUSED
              : AttemptProgress.UNKNOWN;
    };
  }
}
