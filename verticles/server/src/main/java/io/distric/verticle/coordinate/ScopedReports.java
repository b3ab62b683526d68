package io.distric.verticle.coordinate;

import io.distric.command.Command;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.WorkerHello;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Drops the reports of a worker with a scoped key about tasks that this key has not got. */
final class ScopedReports {

  private ScopedReports() {}

  /**
   * Returns the reports that go into the log.
   *
   * @param sessions returns the session that has the last attempt of a task; it can read the disk
   */
  static Future<ReportBatch> limit(
      ReportBatch batch, Function<UUID, Optional<String>> sessions, Context context) {
    String scope = WorkerHello.scopeOf(batch.session());
    return scope.isEmpty()
        ? Future.succeededFuture(batch)
        : context
            .executeBlocking(() -> own(batch, scope, sessions))
            .map(it -> Objects.requireNonNull(it));
  }

  private static ReportBatch own(
      ReportBatch batch, String scope, Function<UUID, Optional<String>> sessions) {
    List<Command> own = batch.reports().stream().filter(it -> isOwn(it, scope, sessions)).toList();
    // The answer still waits for a log entry, because a deposed leader does not know new tasks.
    return new ReportBatch(
        batch.partition(),
        batch.worker(),
        batch.session(),
        own.isEmpty() ? List.of(new Command.Advance()) : own,
        batch.releaseReason());
  }

  private static boolean isOwn(
      Command report, String scope, Function<UUID, Optional<String>> sessions) {
    // The task can have a later attempt elsewhere. A stream confirms only what it was asked for.
    return report instanceof Command.ConfirmEnd
        || task(report).flatMap(sessions).filter(at -> at.endsWith(scope)).isPresent();
  }

  private static Optional<UUID> task(Command report) {
    if (report instanceof Command.EndAttempt ended) {
      return Optional.of(ended.task());
    }
    return report instanceof Command.ReleaseTask released
        ? Optional.of(released.task())
        : Optional.empty();
  }
}
