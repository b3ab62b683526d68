package io.distric.verticle.link.wire;

import com.google.protobuf.CodedOutputStream;
import io.distric.codec.LinkBudget;
import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.TaskError;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/**
 * Orders to a worker within the {@link LinkBudget}.
 *
 * @param messages together, they have the effect of the orders
 * @param failures for the attempts that fit into no message
 */
public record AssignmentParts(List<Assignments> messages, List<Command> failures) {

  /** Leaves room for the other fields of a message. */
  private static final int CONTENT_BYTES_MAX = LinkBudget.BYTES_MAX - 1024;

  /** Divides orders. A complete list comes last, and only mentions the tasks of the parts. */
  public static AssignmentParts of(Assignments orders) {
    if (orders.getSerializedSize() <= LinkBudget.PART_BYTES) {
      return new AssignmentParts(List.of(orders), List.of());
    }
    List<Assignment> start = new ArrayList<>();
    List<Assignment> mentions = new ArrayList<>();
    List<Command> failures = new ArrayList<>();
    for (Assignment assignment : orders.getStartList()) {
      if (assignment.getSerializedSize() > CONTENT_BYTES_MAX) {
        failures.add(failure(assignment));
      } else {
        mentions.add(mention(assignment));
        if (!assignment.getType().isEmpty()) {
          start.add(assignment);
        }
      }
    }
    Assignments empty =
        Assignments.newBuilder()
            .setPartition(orders.getPartition())
            .setTerm(orders.getTerm())
            .build();
    List<Assignments> messages = new ArrayList<>();
    messages.addAll(
        divide(empty, orders.getCancelList(), it -> it.size(), Assignments.Builder::addAllCancel));
    messages.addAll(
        divide(
            empty,
            orders.getAwaitedList(),
            it -> it.getSerializedSize(),
            Assignments.Builder::addAllAwaited));
    messages.addAll(
        divide(empty, start, Assignment::getSerializedSize, Assignments.Builder::addAllStart));
    Assignments list = empty.toBuilder().setComplete(true).addAllStart(mentions).build();
    // A list has no parts. Without it, a task whose cancellation was lost ends at its time limit.
    if (orders.getComplete() && list.getSerializedSize() <= CONTENT_BYTES_MAX) {
      messages.add(list);
    }
    return new AssignmentParts(messages, failures);
  }

  private static Command failure(Assignment assignment) {
    String message =
        ("task '%s' was not sent to its worker, because it has %d bytes with its parameters, and"
                + " workers accept %d; pass a reference to the data instead")
            .formatted(assignment.getStep(), assignment.getSerializedSize(), CONTENT_BYTES_MAX);
    return new Command.FailTask(
            WorkerMessages.id(assignment.getTask()),
            assignment.getAttempt(),
            TaskError.BAD_INPUT.code(),
            message,
            false)
        .withDelivery(Delivery.BLOCKED);
  }

  /** See {@link io.distric.protocol.Assignment#mention}. */
  private static Assignment mention(Assignment assignment) {
    return Assignment.newBuilder()
        .setTask(assignment.getTask())
        .setInstance(assignment.getInstance())
        .setAttempt(assignment.getAttempt())
        .build();
  }

  private static <T> List<Assignments> divide(
      Assignments empty,
      List<T> items,
      ToLongFunction<T> bytesOf,
      BiFunction<Assignments.Builder, List<T>, Assignments.Builder> add) {
    return LinkBudget.parts(items, item -> withHead(bytesOf.applyAsLong(item))).stream()
        .map(part -> add.apply(empty.toBuilder(), part).build())
        .toList();
  }

  /** Adds the tag and the length of a field. */
  private static long withHead(long bytes) {
    return 1 + CodedOutputStream.computeUInt64SizeNoTag(bytes) + bytes;
  }
}
