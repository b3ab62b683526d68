package io.distric.verticle.coordinate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.config.CoordinateConfig;
import io.distric.telemetry.MessageLimit;
import io.distric.verticle.refusal.StorageLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Requests that wait for a leader, in the order in which they first arrived. Confined to the
 * partition's context.
 */
final class HeldRequests {

  /** Estimated memory of a command without its payload. */
  private static final int COMMAND_BYTES = 256;

  private final int commandsMax;
  private final CoordinateConfig config;
  private final CoordinateMeters meters;
  private final PriorityQueue<Request> requests =
      new PriorityQueue<>((a, b) -> Long.signum(a.arrivedNanos() - b.arrivedNanos()));
  private int commands;
  private long bytes;

  HeldRequests(CoordinateConfig config, CoordinateMeters meters) {
    this.commandsMax = config.queueMax();
    this.config = config;
    this.meters = meters;
  }

  /**
   * Messages, or commands of an operator.
   *
   * @param arrivedNanos arrival of the first command, by {@link System#nanoTime}. Each further
   *     command counts as one nanosecond later, so that this time also orders parts of a batch
   */
  record Request(Work work, long arrivedNanos) {}

  boolean isEmpty() {
    return requests.isEmpty();
  }

  /** Returns the reply to a new request if a limit is reached, otherwise null. */
  @Nullable Problem check(Work work) {
    if (commands >= commandsMax) {
      return overloaded(work, MessageLimit.QUEUE, commandsMax);
    }
    long bytesMax = StorageLimits.openBytesMax(config);
    return bytes >= bytesMax ? overloaded(work, MessageLimit.OPEN_BYTES, bytesMax) : null;
  }

  private Problem overloaded(Work work, MessageLimit limit, long max) {
    meters.refused(limit, work.size());
    return ProblemCode.OVERLOADED.retry(
        "%d requests with %d bytes are waiting for a new leader, but %s allows %d; try again"
            .formatted(commands, bytes, limit.key(), max),
        1);
  }

  void add(Request request) {
    requests.add(request);
    commands += request.work().size();
    bytes += bytes(request.work());
  }

  /** When the oldest request arrived. There must be one. */
  long firstArrival() {
    return requests.element().arrivedNanos();
  }

  /** Removes the oldest request. There must be one. */
  Request takeFirst() {
    Request first = requests.remove();
    commands -= first.work().size();
    bytes -= bytes(first.work());
    return first;
  }

  /** Removes the requests that arrived before a time. */
  List<Request> takeBefore(long nanos) {
    List<Request> taken = new ArrayList<>();
    while (!isEmpty() && requests.element().arrivedNanos() - nanos < 0) {
      taken.add(takeFirst());
    }
    return taken;
  }

  List<Request> takeAll() {
    List<Request> taken = new ArrayList<>();
    while (!isEmpty()) {
      taken.add(takeFirst());
    }
    return taken;
  }

  private static long bytes(Work work) {
    long sum = (long) COMMAND_BYTES * work.size();
    for (Command command : work.commands()) {
      if (command instanceof Command.AcceptMessage message) {
        sum += message.payload().length;
      } else if (command instanceof Command.SendSignal signal) {
        sum += signal.payload().length;
      }
    }
    return sum;
  }
}
