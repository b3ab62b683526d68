package io.distric.verticle.requests;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.protocol.CommandResult;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.instances.Instances;
import io.distric.verticle.instances.RequestSelection;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.RequestContent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Delivers and discards dead letters that are not instances. Thread-safe; its methods block.
 *
 * <p>A start or an input becomes a message whose id follows from the dead letter, which is removed
 * afterwards. So a repetition after a failure between these two steps has no second effect.
 */
public record RequestActions(PartitionGateway gateway, Instances instances, InputDelivery inputs) {

  private static final Problem HELD_BACK =
      ProblemCode.NOT_READY.retry(
          "an older dead letter may not have been delivered; repeat the request", 1);

  static DeadRequest require(RequestSelection selection, UUID id) {
    return selection.find(id).orElseThrow(() -> new RefusedException(missing(id)));
  }

  private static Problem missing(UUID id) {
    return ProblemCode.INSTANCE_NOT_FOUND.problem(
        "there is no signal, cancellation, start or input with the id %s among the dead letters"
            .formatted(id));
  }

  /** Returns for each id why it was not discarded, or an empty value. */
  Map<UUID, Optional<Problem>> discard(RequestSelection selection, Set<UUID> ids) {
    Map<UUID, CompletableFuture<CommandResult>> sent = new LinkedHashMap<>();
    for (UUID id : new TreeSet<>(ids)) {
      sent.put(
          id,
          selection
              .find(id)
              .map(it -> gateway.send(it.partition(), List.of(new Command.DiscardDeadLetter(id))))
              .orElseGet(
                  () -> CompletableFuture.completedFuture(new CommandResult.Refused(missing(id)))));
    }
    Map<UUID, Optional<Problem>> results = new LinkedHashMap<>();
    sent.forEach((id, result) -> results.put(id, problem(result.join())));
    return results;
  }

  private static Optional<Problem> problem(CommandResult result) {
    return result instanceof CommandResult.Refused(Problem problem)
        ? Optional.of(problem)
        : Optional.empty();
  }

  /**
   * Delivers the oldest first, and returns for each id why it was not delivered, or an empty value.
   * None overtakes an older one whose outcome is unknown.
   */
  Map<UUID, Optional<Problem>> deliver(RequestSelection selection, Set<UUID> ids, Client client) {
    Map<UUID, Optional<Problem>> results = new LinkedHashMap<>();
    boolean holds = false;
    for (UUID id : new TreeSet<>(ids)) {
      Optional<Problem> refusal = holds ? Optional.of(HELD_BACK) : deliver(selection, id, client);
      holds |= refusal.filter(Problem::outcomeUnknown).isPresent();
      results.put(id, refusal);
    }
    return results;
  }

  private Optional<Problem> deliver(RequestSelection selection, UUID id, Client client) {
    try {
      DeadRequest request = require(selection, id);
      switch (request.content()) {
        case RequestContent.LostSignal _, RequestContent.Unlisted _ -> {
          var _ = gateway.submit(request.partition(), new Command.DeliverDeadLetter(id));
        }
        case RequestContent.SkippedStart start -> {
          instances.startSkipped(id, start, client);
          remove(request);
        }
        case RequestContent.Invalid(InvalidInput input) -> {
          inputs.deliver(id, input);
          remove(request);
        }
      }
      return Optional.empty();
    } catch (RefusedException refused) {
      return Optional.of(refused.problem());
    }
  }

  /** Returns for each id the refusal that it would get alone, or an empty value. */
  Map<UUID, Optional<Problem>> preview(RequestSelection selection, Set<UUID> ids, Client client) {
    Map<UUID, Optional<Problem>> results = new LinkedHashMap<>();
    for (UUID id : new TreeSet<>(ids)) {
      try {
        check(require(selection, id), client);
        results.put(id, Optional.empty());
      } catch (RefusedException refused) {
        results.put(id, Optional.of(refused.problem()));
      }
    }
    return results;
  }

  private void check(DeadRequest request, Client client) {
    UUID id = request.id();
    switch (request.content()) {
      case RequestContent.LostSignal _, RequestContent.Unlisted _ ->
          instances.checkDelivery(request.partition(), new Command.DeliverDeadLetter(id));
      case RequestContent.SkippedStart start -> instances.checkSkipped(id, start, client);
      case RequestContent.Invalid(InvalidInput input) -> inputs.check(id, input);
    }
  }

  private void remove(DeadRequest delivered) {
    Command discard = new Command.DiscardDeadLetter(delivered.id());
    RefusedException.ifPresent(
        problem(gateway.send(delivered.partition(), List.of(discard)).join())
            // Another operator has delivered it at the same time.
            .filter(it -> !it.code().equals(ProblemCode.INSTANCE_NOT_FOUND.code())));
  }
}
