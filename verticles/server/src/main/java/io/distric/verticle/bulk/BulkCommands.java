package io.distric.verticle.bulk;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.PauseMark;
import io.distric.verticle.instances.DeadLetters;
import io.distric.verticle.instances.InstanceRepairs;
import io.distric.verticle.instances.Instances;
import io.distric.verticle.instances.Signals;
import io.distric.verticle.instances.WorkflowMoves;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Losses;
import io.distric.verticle.repair.RepairAction;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.state.messages.SentSignal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies the operation of a bulk action to single instances, through the services that requests
 * for one instance use. Each operation can be repeated without a second effect. Thread-safe.
 */
record BulkCommands(
    InstanceQueries queries,
    Instances instances,
    InstanceRepairs repairs,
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
      case BulkOperation.Retry _, BulkOperation.Restart _ ->
          isClosed(instance, failedAt)
              ? queries.restartOf(instance.id()).isPresent()
              : hasLeft(instance, failedAt);
      case BulkOperation.Discard _ -> hasLeft(instance, failedAt);
      case BulkOperation.Move move ->
          move.options().retry() ? hasLeft(instance, failedAt) : target(move).isReachedBy(instance);
      case BulkOperation.Pause _ -> isPaused(instance);
      case BulkOperation.Resume _ -> !isPaused(instance);
    };
  }

  static boolean isCancelled(InstanceRecord instance, BulkOperation.Cancel cancel) {
    return instance.status() == Status.CANCELLED
        || (!cancel.now() && isCancellation(instance.error()) && !hasStepWithSameCode(instance));
  }

  private static boolean isCancellation(Event.@Nullable Failure error) {
    return error != null && error.code().equals("cancelled");
  }

  /** An open instance has no reason of its end yet, and a partner can answer with any code. */
  private static boolean hasStepWithSameCode(InstanceRecord instance) {
    return instance.tasks().stream()
        .anyMatch(it -> it.status() == Status.FAILED && isCancellation(it.error()));
  }

  /** A dead letter that its retry has compensated has ended at another time. */
  private static boolean isClosed(InstanceRecord instance, long endedAt) {
    return instance.status() != Status.FAILED && instance.completedAt() == endedAt;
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
   * @return the {@link Losses} that a dry run has found immediately before, and the end of a
   *     cancelled instance as a dead letter
   * @throws RefusedException if the change is refused, or its outcome is unknown
   */
  List<MoveEffect> apply(BulkOrder order, BulkRequest request, BulkProgress.Target target)
      throws IOException {
    UUID id = target.id();
    BulkOperation operation = request.operation();
    InstanceRecord instance = instances.local(id);
    if (hasEffect(order, operation, instance, target.failedAt())) {
      return counted(operation, List.of(), instance);
    }
    checkRetry(operation, id);
    Client client = order.sender().client();
    RepairAction action = operation.action();
    if (action != null) {
      var done = repairs.apply(id, action, request.accepted(), client, _ -> {});
      return counted(operation, done.effects(), done.changed().value());
    }
    var _ =
        switch (operation) {
          case BulkOperation.Signal it ->
              signals.toInstance(NamePatterns.ALL, id, signal(order, it));
          case BulkOperation.Pause it -> instances.pause(id, it.reason(), client);
          default -> instances.resume(id);
        };
    return List.of();
  }

  private static List<MoveEffect> counted(
      BulkOperation operation, List<MoveEffect> predicted, InstanceRecord after) {
    List<MoveEffect> effects =
        new ArrayList<>(
            predicted.stream()
                .filter(it -> Losses.isNamed(it) || it.kind() == MoveEffect.Kind.CARRY)
                .toList());
    boolean fails =
        after.status().terminal()
            ? after.status() == Status.FAILED
            : predicted.contains(BulkTally.DEAD_LETTER);
    if (operation instanceof BulkOperation.Cancel && fails) {
      effects.add(BulkTally.DEAD_LETTER);
    }
    return effects;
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
        signal.step(),
        false);
  }

  /**
   * Returns the effects that an operation would have; none if it has no dry run.
   *
   * @throws RefusedException if it would be refused although its effects are accepted
   */
  List<MoveEffect> preview(BulkOrder order, BulkOperation operation, UUID id) throws IOException {
    checkRetry(operation, id);
    RepairAction action = operation.action();
    // A node of 2.2.0 can continue the action, and only counts the instances of a cancellation.
    boolean onlyCounts =
        operation instanceof BulkOperation.Cancel && !repairs.isUpgraded().getAsBoolean();
    return action == null || onlyCounts
        ? List.of()
        : repairs.preview(id, action, order.sender().client());
  }
}
