package io.distric.verticle.link.wire;

import io.distric.cause.ReleasedTexts;
import io.distric.command.Entry.AttemptProgress;
import io.distric.grpc.v1.Released;

/** Converts how far an attempt has come that a worker hands back. */
final class ReleaseMessages {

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
   * @param alone whether its batch hands back no other attempt; only then does the reason count
   */
  static AttemptProgress decode(Released report, boolean alone) {
    return switch (report.getProgress()) {
      case PROGRESS_REFUSED -> AttemptProgress.REFUSED;
      case PROGRESS_BEGUN, UNRECOGNIZED -> AttemptProgress.BEGUN;
      case PROGRESS_COMMAND_STOPPED -> AttemptProgress.COMMAND_STOPPED;
      case PROGRESS_UNKNOWN ->
          alone && ReleasedTexts.isRefusedTask(report.getReason())
              ? AttemptProgress.REFUSED
              : AttemptProgress.UNKNOWN;
    };
  }
}
