package io.distric.verticle.admin;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.protocol.Addresses;
import io.distric.protocol.OperatorCommands;
import io.distric.verticle.Delivery;
import io.distric.verticle.RefusedException;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.ReplyException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Sends commands of operators to the partitions that they change. If another node leads a
 * partition, this node forwards them. All methods except {@link #send} block.
 */
final class OperatorRequests {

  private static final long APPLIED_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  private static final long POLL_MILLIS = 5;

  private OperatorRequests() {}

  /** Sends a command. The future completes when the leader has applied it. */
  static Future<?> send(EventBus bus, int partition, Command command) {
    OperatorCommands commands = new OperatorCommands(partition, List.of(command));
    return bus.request(Addresses.coordinate(partition), commands, Delivery.LOCAL);
  }

  /**
   * Sends a command, and returns when the leader has applied it.
   *
   * @throws RefusedException if the leader has refused the command, or if the outcome is unknown
   */
  static void submit(EventBus bus, int partition, Command command) {
    await(send(bus, partition, command));
  }

  /** Waits for the outcome of {@link #send}. */
  static void await(Future<?> sent) {
    try {
      sent.await();
    } catch (ReplyException failure) {
      throw new RefusedException(problem(failure));
    }
  }

  private static Problem problem(ReplyException failure) {
    String detail = String.valueOf(failure.getMessage());
    return switch (failure.failureCode()) {
      case 404 -> ProblemCode.INSTANCE_NOT_FOUND.problem(detail);
      case 409 -> ProblemCode.NOT_POSSIBLE.problem(detail);
      case 429 -> ProblemCode.OVERLOADED.retry(detail, 1);
      case 500 -> ProblemCode.INTERNAL.problem(detail);
      default ->
          ProblemCode.OUTCOME_UNKNOWN.unknown(
              "it is not certain that the request had an effect ("
                  + detail
                  + "); read the current state, and repeat the request if necessary",
              1);
    };
  }

  /** Waits until this node has applied a change that the leader has confirmed. */
  static void awaitApplied(Callable<Boolean> applied) throws Exception {
    long deadline = System.nanoTime() + APPLIED_NANOS_MAX;
    while (!applied.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new RefusedException(
            ProblemCode.OUTCOME_UNKNOWN.unknown(
                "the change was made, but this node does not show it yet; read the state again",
                1));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}
