package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.dsl.match.Matches;
import io.distric.facts.FactsLog;
import io.distric.verticle.refusal.StorageLimits;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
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
 * @param findsNoInstance whether no instance in a partition has the key of a signal
 */
public record FactsAccess(
    FactsLog log,
    BooleanSupplier diskIsFull,
    BooleanSupplier clockIsWrong,
    BooleanSupplier isHeld,
    IntPredicate partitionIsFull,
    IntPredicate refusesStarts,
    BiPredicate<Integer, Matches.Signal> findsNoInstance,
    String namespace) {

  /** Returns whether the rules for a message would start a workflow in a partition. */
  boolean starts(Matches matches, int partition) {
    List<Matches.Signal> signals = matches.signals();
    return matches.runs() > 0
        || IntStream.range(0, signals.size())
            .anyMatch(
                i ->
                    matches.startOfSignal(i).isPresent()
                        && findsNoInstance.test(partition, signals.get(i)));
  }

  /** Returns why this node must not count any message at the moment, or null. */
  @Nullable Problem refusal() {
    return StorageLimits.ofWindows(
        namespace, diskIsFull.getAsBoolean(), isHeld.getAsBoolean(), clockIsWrong.getAsBoolean());
  }
}
