package io.distric.verticle.bulk;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.PauseMark;
import io.distric.command.Retry;
import io.distric.verticle.instances.DeadLetters;
import io.distric.verticle.instances.Instances;
import io.distric.verticle.instances.Signals;
import io.distric.verticle.instances.WorkflowMoves;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Losses;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.state.messages.SentSignal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Applies the operation of a bulk action to single instances, through the services that requests
 * for one instance use. Each operation can be repeated without a second effect. Thread-safe.
 */
record BulkCommands(
    InstanceQueries queries,
    Instances instances,
    Signals signals,
    DeadLetters deadLetters,
    Function<String, WorkflowMoves.Target> workflows) {

  /** Returns the versions that a move uses as a text; empty for other operations. */
  String versions(BulkOperation operation) {
    return operation instanceof BulkOperation.Move move
        ? target(move).definitions().stream()
            .map(it -> it.workflow() + " " + it.version())
            .collect(Collectors.joining(", "))
        : "";
  }

  /** Returns how many instances can be changed at once. */
  int batchSize(BulkOperation operation, int limit) {
    return operation instanceof BulkOperation.Move move ? target(move).pageSize(limit) : limit;
  }

  private WorkflowMoves.Target target(BulkOperation.Move move) {
    return workflows.apply(move.workflow()).at(move.workflow(), move.to());
  }

  /**
   * Returns whether an instance is in the state that the operation would cause.
   *
   * @param failedAt see {@link BulkProgress.Target}
   */
  boolean hasEffect(
      BulkOrder order, BulkOperation operation, InstanceRecord instance, long failedAt) {
    return switch (operation) {
      case BulkOperation.Cancel cancel -> isCancelled(instance, cancel);
      case BulkOperation.Signal _ ->
          queries
              .sentSignal(SentSignal.Key.of(order.sender().name(), instance.id(), signalKey(order)))
              .isPresent();
      case BulkOperation.Retry _, BulkOperation.Discard _ -> hasLeft(instance, failedAt);
      case BulkOperation.Move move ->
          move.options().retry() ? hasLeft(instance, failedAt) : target(move).isReachedBy(instance);
      case BulkOperation.Pause _ -> isPaused(instance);
      case BulkOperation.Resume _ -> !isPaused(instance);
    };
  }

  private static boolean isCancelled(InstanceRecord instance, BulkOperation.Cancel cancel) {
    Event.Failure error = instance.error();
    return instance.status() == Status.CANCELLED
        || (!cancel.now() && error != null && error.code().equals("cancelled"));
  }

  /** Returns whether a dead letter was retried or discarded, even if it has failed again. */
  private boolean hasLeft(InstanceRecord instance, long failedAt) {
    return instance.completedAt() != failedAt
        || queries.deadLetterPartition(instance.id()).isEmpty();
  }

  private static boolean isPaused(InstanceRecord instance) {
    PauseMark mark = PauseMark.of(instance.fields());
    return mark != null && mark.own() != null;
  }

  private static String signalKey(BulkOrder order) {
    return "bulk-" + order.id() + "-" + order.createdAt();
  }

  /**
   * Changes an instance, unless an earlier call has done so.
   *
   * @return the {@link Losses} that a dry run has found immediately before
   * @throws RefusedException if the change is refused, or its outcome is unknown
   */
  List<MoveEffect> apply(BulkOrder order, BulkOperation operation, BulkProgress.Target target)
      throws IOException {
    UUID id = target.id();
    InstanceRecord instance = instances.local(id);
    if (hasEffect(order, operation, instance, target.failedAt())) {
      return List.of();
    }
    checkRetry(operation, id);
    boolean retries = !(operation instanceof BulkOperation.Move move) || move.options().retry();
    List<MoveEffect> losses =
        operation.isConfirmed() || Losses.arePossible(instance, retries)
            ? Losses.among(Losses.expected(() -> preview(order, operation, id)))
            : List.of();
    Client client = order.sender().client();
    var _ =
        switch (operation) {
          case BulkOperation.Cancel it -> instances.cancel(id, it.reason(), it.now(), client);
          case BulkOperation.Signal it ->
              signals.toInstance(NamePatterns.ALL, id, signal(order, it));
          case BulkOperation.Retry it -> instances.retry(id, it.from(), it.confirmed(), client);
          case BulkOperation.Discard _ -> deadLetters.discard(id);
          case BulkOperation.Move it -> instances.move(id, it.to(), it.options(), client);
          case BulkOperation.Pause it -> instances.pause(id, it.reason(), client);
          case BulkOperation.Resume _ -> instances.resume(id);
        };
    return losses;
  }

  private void checkRetry(BulkOperation operation, UUID id) {
    if (operation instanceof BulkOperation.Retry) {
      deadLetters
          .obstacleOfRetry(id)
          .ifPresent(
              problem -> {
                throw new RefusedException(problem);
              });
    }
  }

  private static Signals.Signal signal(BulkOrder order, BulkOperation.Signal signal) {
    return new Signals.Signal(
        signal.name(),
        signal.payload().getBytes(StandardCharsets.UTF_8),
        order.sender().name(),
        order.sender().roles(),
        signalKey(order),
        signal.step());
  }

  /**
   * Returns the effects that a move would have, or the {@link Losses} of a retry. Other operations
   * have no preview.
   *
   * @throws RefusedException if the move would be refused
   */
  List<MoveEffect> preview(BulkOrder order, BulkOperation operation, UUID id) throws IOException {
    Client client = order.sender().client();
    checkRetry(operation, id);
    if (operation instanceof BulkOperation.Retry it) {
      return Losses.among(
          Losses.expected(
              () ->
                  instances.previewOfDeadLetter(
                      id, Retry.from(it.from()), it.confirmed(), client)));
    }
    return operation instanceof BulkOperation.Move it
        ? instances.previewMove(id, it.to(), it.options(), client)
        : List.of();
  }
}
