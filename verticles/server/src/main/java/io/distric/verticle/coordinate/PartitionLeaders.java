package io.distric.verticle.coordinate;

import io.distric.api.Problem;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.coordinate.LeaderRoute.Target;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import java.util.function.Consumer;

/**
 * Reaches the leader of a partition on this node or on another one. Confined to the partition's
 * context.
 *
 * @param local leads the partition while this node is its leader
 * @param admit checks the limits, and passes messages to {@code local}
 */
record PartitionLeaders(
    EventBus bus,
    ReplicaGroup log,
    PartitionLeader local,
    ForwardedMessages forwarded,
    Consumer<Work.Messages> admit)
    implements LeaderRoute.Leaders {

  @Override
  public Target current() {
    if (local.leads()) {
      return Target.HERE;
    }
    ReplicaGroup.Status status = log.status();
    return status.elected() ? Target.NONE : new Target(false, status.leader());
  }

  @Override
  public boolean isIdleHere() {
    return local.isIdle();
  }

  @Override
  public void sendHere(Work.Messages work) {
    admit.accept(work);
  }

  @Override
  public void forward(Work.Messages work, Target target, Runnable onAnswered) {
    forwarded.send(work, to(target), onAnswered);
  }

  @Override
  public void send(
      Work.Operations work, Target target, Consumer<Problem> onRefused, Runnable onAnswered) {
    int partition = work.batch().partition();
    Future<Message<CommandResult>> reply =
        target.isOtherNode()
            ? bus.request(Addresses.leader(partition), work.batch(), to(target))
            : bus.request(Addresses.coordinate(partition), work.batch(), Delivery.RELAYED);
    reply
        .map(Message::body)
        .otherwise(Delivery::withoutReply)
        .onSuccess(
            result -> {
              switch (result) {
                case CommandResult.Stored _ -> work.request().reply(result, Delivery.LOCAL);
                case CommandResult.Refused(Problem problem) -> onRefused.accept(problem);
              }
              onAnswered.run();
            });
  }

  private static DeliveryOptions to(Target target) {
    return new DeliveryOptions().setLocalOnly(true).addHeader(Addresses.TARGET, target.node());
  }

  @Override
  public void refuse(Work work, Problem problem) {
    local.refuse(work, problem);
  }
}
