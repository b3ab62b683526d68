package io.distric.verticle.route;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.partition.PartitionMachine;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Refuses requests that depend on the state of the partitions, while this node replays their logs.
 * It does not wait, so that clients can ask another coordinator at once. Thread-safe.
 *
 * @param answers lets requests wait until this node has the results that it has given to clients
 */
public record ReplayGate(
    List<PartitionMachine> machines, Supplier<CompletableFuture<Optional<Problem>>> answers) {

  /** Commands count too, because they check the state of this node before they are sent. */
  private static final Pattern PATHS =
      Pattern.compile(
          "/api/v1/(instances|tasks|dead-letters|bulk-actions|erasures|decisions|stored-messages"
              + "|outputs|task-limits|webhooks|cluster/release|.+/(move|signals|pause|resume))(/.*)?");

  /** These commands choose their effect or their preview by the status of an instance. */
  private static final Pattern DEPEND_ON_STATUS =
      Pattern.compile("/api/v1/(instances|dead-letters)/.*(?<!/signals)");

  /** A schedule is shown with its pause and its last runs. */
  private static final Set<String> SCHEDULES = Set.of("listSchedules", "getSchedule");

  /** These reads continue after a fault, such as a full disk, with the state before it. */
  private static final Set<String> READ_KEPT_STATE =
      Set.of(
          "getInstance",
          "listInstances",
          "countInstances",
          "getCounts",
          "listWorkflowSummaries",
          "getTask",
          "listTasks",
          "listDeadLetterCauses",
          "listDeadLetters",
          "explainMessage",
          "listDecisions",
          "listStoredMessages");

  private static final Problem REPLAYS =
      ProblemCode.NOT_READY.retry(
          "this node has not finished the replay of its log, so its state may be old; try again, or"
              + " ask another coordinator. If this lasts, see 'distric doctor'",
          1);

  public ReplayGate {
    machines = List.copyOf(machines);
  }

  /** Creates the gate of a node that answers only from its own replicas. */
  public ReplayGate(List<PartitionMachine> machines) {
    this(machines, () -> CompletableFuture.completedFuture(Optional.empty()));
  }

  Consumer<Call> around(Operation operation, Consumer<Call> handler) {
    if (!needsState(operation)) {
      return handler;
    }
    Predicate<PartitionMachine> isOld =
        READ_KEPT_STATE.contains(operation.id())
            ? PartitionMachine::findsOldState
            : PartitionMachine::replays;
    boolean waits = operation.reads() || DEPEND_ON_STATUS.matcher(operation.path()).matches();
    return call -> {
      if (machines.stream().anyMatch(isOld)) {
        throw new RefusedException(REPLAYS);
      }
      if (waits) {
        afterAnswers(call, handler);
      } else {
        handler.accept(call);
      }
    };
  }

  private void afterAnswers(Call call, Consumer<Call> handler) {
    CompletableFuture<Optional<Problem>> reached = answers.get();
    if (reached.isDone() && reached.join().isEmpty()) {
      handler.accept(call);
      return;
    }
    call.pauseBody();
    Future.fromCompletionStage(reached, call.vertx().getOrCreateContext())
        .onSuccess(
            problem ->
                problem
                    .map(RefusedException::new)
                    .ifPresentOrElse(call::fail, () -> RequestGate.handle(call, handler)))
        .onFailure(call::fail)
        .onComplete(_ -> call.resumeBody());
  }

  private static boolean needsState(Operation operation) {
    return (operation.reads() && operation.parameters().contains("position"))
        || SCHEDULES.contains(operation.id())
        || PATHS.matcher(operation.path()).matches();
  }
}
