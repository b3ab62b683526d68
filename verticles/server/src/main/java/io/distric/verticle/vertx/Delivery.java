package io.distric.verticle.vertx;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;

/** Options for messages on the event bus that stay within this process. */
public final class Delivery {

  /** Options for most messages. */
  public static final DeliveryOptions LOCAL = new DeliveryOptions().setLocalOnly(true);

  /** Options for messages that this node must handle itself, even if another one leads. */
  public static final DeliveryOptions RELAYED =
      new DeliveryOptions().setLocalOnly(true).addHeader(Addresses.RELAYED, "");

  private Delivery() {}

  /**
   * Returns the result of commands for which the event bus reports a failure instead of a reply.
   */
  public static CommandResult withoutReply(Throwable failure) {
    boolean undelivered =
        failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
    return new CommandResult.Refused(
        undelivered
            ? Problem.withoutLeader("the coordinator is starting or stopping")
            : ProblemCode.OUTCOME_UNKNOWN.unknown("the leader did not answer", 1));
  }
}
