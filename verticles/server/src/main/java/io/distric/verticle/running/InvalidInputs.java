package io.distric.verticle.running;

import io.distric.api.Problem;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.protocol.CommandResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Adds invalid input from brokers and webhooks to the dead letters of a namespace. Thread-safe. */
public record InvalidInputs(RunningNamespace namespace) {

  /** Returns false during an upgrade, while some coordinators cannot store input. */
  public boolean areKept() {
    return EngineFeature.DEAD_REQUESTS.isIn(namespace.upgrade.highestLevel());
  }

  /** Completes when an input is stored safely, or with the reason why it is not. */
  public CompletableFuture<Optional<Problem>> keep(InvalidInput input) {
    int partition = Math.floorMod(input.origin().part().hashCode(), namespace.partitions.size());
    return namespace
        .gateway
        .send(partition, List.of(new Command.KeepInput(input)))
        .thenApply(
            result ->
                result instanceof CommandResult.Refused(Problem problem)
                    ? Optional.of(problem)
                    : Optional.empty());
  }
}
