package io.distric.verticle.bulk;

import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Status;
import io.distric.cause.Cause;
import io.distric.verticle.instances.RetryOrder;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.OldRestarts;
import io.distric.workflow.outcome.MoveEffect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles the next instances of a bulk action. It stores their ids before it changes them, so that
 * the next leader can finish the step. Used once, by the thread of the {@link BulkRunner}.
 */
record BulkStep(
    BulkOrder order,
    BulkRequest request,
    BulkProgress progress,
    BulkCommands commands,
    OldRestarts restarts,
    Store store) {
  /** Maximum number of instances in a step. */
  private static final int BATCH_MAX = 200;

  /** Names the instances that earlier requests have started. */
  private static final MoveEffect SUCCESSOR =
      new MoveEffect(MoveEffect.Kind.KEEP, "", "its earlier successor");

  /** Stores the progress. */
  interface Store {
    /** Returns false if another leader may have taken over. */
    boolean put(BulkProgress progress) throws InterruptedException;
  }

  /**
   * The result of a step.
   *
   * @param sent number of instances that count for the rate
   * @param last whether no instance is left
   */
  record Result(int sent, boolean last) {}

  Result run(BulkSelection selection) throws IOException, InterruptedException {
    if (progress.total() < 0) {
      boolean oldestFirst = request.operation().retries();
      progress.counted(
          selection.count(order.before()), selection.start(order.before(), oldestFirst));
      var _ = store.put(progress);
      return new Result(0, false);
    }
    if (progress.undos().isAllCancelled()) {
      return awaitUndos();
    }
    if (progress.inflight().isEmpty()) {
      if (!select(selection)) {
        return awaitUndos();
      }
      if (!request.dryRun() && !store.put(progress)) {
        return new Result(0, false);
      }
    }
    int sent = progress.inflight().size();
    act();
    var _ = countEndedUndos();
    var _ = store.put(progress);
    return new Result(request.dryRun() ? 0 : sent, false);
  }

  /** Ends the action when the instances that it has cancelled have ended. */
  private Result awaitUndos() throws IOException, InterruptedException {
    PendingUndos undos = progress.undos();
    boolean changed = countEndedUndos() || !undos.isAllCancelled();
    if (undos.followed().isEmpty()) {
      return new Result(0, true);
    }
    if (changed) {
      undos.setAllCancelled();
      progress.acted(
          0, List.of(), "waits for undos: " + undos.count() + " of the instances are still open");
      var _ = store.put(progress);
    }
    // With this count, the next step follows after one second.
    return new Result(request.rate(), false);
  }

  /** Returns whether a cancelled instance has ended since the last step. */
  private boolean countEndedUndos() throws IOException {
    Set<UUID> ended = new HashSet<>();
    for (UUID id : progress.undos().followed()) {
      // The history keeps a dead letter, so an instance that it lacks was cancelled or erased.
      Status status =
          commands.queries().find(id).map(InstanceRecord::status).orElse(Status.CANCELLED);
      if (status.terminal()) {
        ended.add(id);
      }
      if (status == Status.FAILED) {
        progress.tally().addEffects(id, List.of(BulkTally.DEAD_LETTER));
      }
    }
    progress.undos().remove(ended);
    return !ended.isEmpty();
  }

  /** Returns false if no instance is left. */
  private boolean select(BulkSelection selection) throws IOException {
    int limit = request.dryRun() ? BATCH_MAX : Math.min(BATCH_MAX, request.rate());
    int size = commands.batchSize(request.operation(), limit);
    List<BulkProgress.Target> targets = new ArrayList<>();
    int needless = 0;
    BulkPosition reached = progress.reached();
    // Instances that are left out cost no write to the log.
    for (int read = 0; targets.isEmpty() && read < BATCH_MAX; read++) {
      BulkSelection.Part part = selection.next(reached, size);
      if (part.reached() == null) {
        progress.selected(targets, needless, reached);
        return false;
      }
      progress.matched(part.instances().stream().map(InstanceRecord::id).toList());
      Map<UUID, UUID> restarted =
          request.operation().retries()
              ? restarts.of(part.instances(), commands.repairs().gateway().clock().millis())
              : Map.of();
      for (InstanceRecord instance : part.instances()) {
        if (restarted.containsKey(instance.id())
            || commands.hasEffect(order, request.operation(), instance, instance.completedAt())) {
          needless++;
          if (request.operation().retries()) {
            commands
                .queries()
                .restartOf(instance.id())
                .or(() -> Optional.ofNullable(restarted.get(instance.id())))
                .ifPresent(it -> progress.tally().addEffects(it, List.of(SUCCESSOR)));
          }
        } else {
          targets.add(new BulkProgress.Target(instance.id(), instance.completedAt()));
        }
      }
      reached = part.reached();
    }
    order.limit().require(progress, targets.size());
    progress.selected(targets, needless, reached);
    return true;
  }

  private void act() throws InterruptedException {
    Function<UUID, Optional<Problem>> stale =
        request.operation().action() == null ? _ -> Optional.empty() : commands.repairs().catchUp();
    Map<UUID, FutureTask<List<MoveEffect>>> results = new LinkedHashMap<>();
    progress
        .inflight()
        .forEach(target -> results.put(target.id(), new FutureTask<>(task(target, stale))));
    List<List<UUID>> groups =
        request.operation().retries()
            ? RetryOrder.groups(results.keySet(), commands.queries())
            : results.keySet().stream().map(List::of).toList();
    // The groups wait at the same time, so that their commands share log entries.
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ =
          threads.invokeAll(
              groups.stream()
                  .map(it -> Executors.callable(() -> runInOrder(it, results)))
                  .toList());
    }
    int done = 0;
    List<BulkProgress.Target> open = new ArrayList<>();
    String why = "";
    for (BulkProgress.Target target : progress.inflight()) {
      Future<List<MoveEffect>> result = Objects.requireNonNull(results.get(target.id()));
      Problem problem = result.isDone() ? problem(result) : null;
      if (!result.isDone()) {
        open.add(target);
      } else if (problem == null) {
        done += count(target.id(), result.resultNow()) ? 1 : 0;
      } else if (isTemporary(problem)) {
        open.add(target);
        why = problem.detail();
      } else {
        progress.tally().refuse(target.id(), problem);
      }
    }
    progress.acted(done, open, why);
  }

  /** Counts the effects of an instance. Returns false if a dry run predicts its refusal. */
  private boolean count(UUID id, List<MoveEffect> effects) {
    if (followsUndos()) {
      progress.undos().add(id);
      // The real end counts instead of the predicted one.
      List<MoveEffect> others =
          effects.stream().filter(it -> !it.equals(BulkTally.DEAD_LETTER)).toList();
      progress.tally().addEffects(id, others);
      return true;
    }
    progress.tally().addEffects(id, effects);
    Optional<Problem> refusal =
        request.dryRun()
            ? commands.repairs().refusal(id, effects, request.accepted())
            : Optional.empty();
    refusal.ifPresent(it -> progress.tally().refuse(id, it));
    return refusal.isEmpty();
  }

  /** A node of 2.2.0 that continues the action would not know the pending undos. */
  private boolean followsUndos() {
    return request.operation() instanceof BulkOperation.Cancel
        && !request.dryRun()
        && commands.repairs().isUpgraded().getAsBoolean();
  }

  /** Stops at a command that has to be sent again, because the next ones must not overtake it. */
  private static void runInOrder(List<UUID> group, Map<UUID, FutureTask<List<MoveEffect>>> tasks) {
    for (UUID id : group) {
      FutureTask<List<MoveEffect>> task = Objects.requireNonNull(tasks.get(id));
      task.run();
      Problem problem = problem(task);
      if (problem != null && isTemporary(problem)) {
        return;
      }
    }
  }

  private Callable<List<MoveEffect>> task(
      BulkProgress.Target target, Function<UUID, Optional<Problem>> stale) {
    if (request.dryRun()) {
      return () -> commands.preview(order, request.operation(), target.id());
    }
    return () -> {
      RefusedException.ifPresent(stale.apply(target.id()));
      return commands.apply(order, request, target);
    };
  }

  private static @Nullable Problem problem(Future<?> result) {
    if (result.state() == Future.State.SUCCESS) {
      return null;
    }
    return switch (result.exceptionNow()) {
      case RefusedException refused -> refused.problem();
      case IOException unreadable ->
          ProblemCode.NOT_READY.retry("cannot read an instance: " + unreadable.getMessage(), 1);
      case Throwable bug ->
          throw new IllegalStateException("a command of a bulk action has failed", bug);
    };
  }

  /** An instance can lack room for signals for months, and would hold up all others. */
  private static boolean isTemporary(Problem problem) {
    return problem.outcomeUnknown()
        || (problem.retryAfterSeconds() > 0 && problem.cause() != Cause.NO_ROOM_FOR_SIGNAL);
  }
}
