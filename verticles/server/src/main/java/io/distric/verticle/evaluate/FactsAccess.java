package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.facts.FactsLog;
import io.distric.verticle.refusal.StorageLimits;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The log {@code facts}, and the limits that an evaluator checks before it counts a message.
 * Thread-safe; never blocks.
 *
 * @param diskIsFull whether this node has to refuse new messages
 * @param clockIsWrong whether the clock differs too much from those of other coordinators
 * @param isHeld whether the cluster was restored, and is not released yet
 * @param partitionIsFull whether a partition refuses messages because of its open instances
 * @param refusesStarts whether a partition refuses messages that start workflows
 * @param ordersRefusals whether a partition has {@link
 *     io.distric.command.EngineFeature#ORDERED_REFUSALS}
 */
public record FactsAccess(
    FactsLog log,
    BooleanSupplier diskIsFull,
    BooleanSupplier clockIsWrong,
    BooleanSupplier isHeld,
    IntPredicate partitionIsFull,
    IntPredicate refusesStarts,
    IntPredicate ordersRefusals,
    String namespace) {

  /** Returns why this node must not count any message at the moment, or null. */
  @Nullable Problem refusal() {
    return StorageLimits.ofWindows(
        namespace, diskIsFull.getAsBoolean(), isHeld.getAsBoolean(), clockIsWrong.getAsBoolean());
  }
}
