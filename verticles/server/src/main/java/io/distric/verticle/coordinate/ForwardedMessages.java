package io.distric.verticle.coordinate;

import io.distric.api.Problem;
import io.distric.api.Reply;
import io.distric.catalog.CatalogReference;
import io.distric.cause.Cause;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MessageSignals;
import io.distric.partition.PartitionMachine;
import io.distric.protocol.Addresses;
import io.distric.protocol.Correlations;
import io.distric.protocol.EndedInstances;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends messages to a leader on another node, and keeps them until it has replied, so that refused
 * ones can be sent again. Confined to the partition's context.
 */
final class ForwardedMessages {

  /** A correlation has the position of the message in its lower bits, and the batch above them. */
  private static final int POSITION_BITS = 24;

  private final EventBus bus;
  private final String address;
  private final CatalogReference catalogs;
  private final PartitionMachine machine;
  private final CommandReplies replies;
  private final Map<Long, Sent> batches = new HashMap<>();
  private long lastId;

  /** Begins to listen for replies. */
  ForwardedMessages(
      EventBus bus,
      int partition,
      ReplicaGroup log,
      CatalogReference catalogs,
      PartitionMachine machine,
      CommandReplies replies) {
    this.bus = bus;
    this.address = Addresses.forwarded(partition);
    this.catalogs = catalogs;
    this.machine = machine;
    this.replies = replies;
    // Results share the address of the replies, so that they do not overtake their receipts.
    bus.localConsumer(
        address,
        message -> {
          if (message.body() instanceof EndedInstances ended) {
            log.noteAnswer(ended.index());
            bus.publish(Addresses.RESULTS, ended, Delivery.LOCAL);
          } else {
            onReplies((ReplyBatch) message.body());
          }
        });
  }

  /** A batch whose replies are not complete. */
  private static final class Sent {
    private final Work.Messages work;
    private final Runnable onAnswered;
    private int missing;

    Sent(Work.Messages work, Runnable onAnswered) {
      this.work = work;
      this.onAnswered = onAnswered;
      this.missing = work.size();
    }
  }

  /**
   * Sends a batch. Messages that the leader cannot accept go to {@link CommandReplies#refuse}.
   *
   * @param toLeader names the leader
   * @param onAnswered runs when each message has a reply
   */
  void send(Work.Messages work, DeliveryOptions toLeader, Runnable onAnswered) {
    batches.put(++lastId, new Sent(work, onAnswered));
    long first = lastId << POSITION_BITS;
    long[] own = work.batch().correlations();
    long[] correlations = new long[work.size()];
    Arrays.setAll(
        correlations, i -> Correlations.marked(first + i, Correlations.awaitsResults(own[i])));
    EvaluatedBatch batch = withDefinitions(work.batch()).withReplyTo(address, correlations);
    bus.send(Addresses.leader(batch.partition()), batch, toLeader);
  }

  /** Adds the workflow definitions that the leader may not have yet. */
  private EvaluatedBatch withDefinitions(EvaluatedBatch batch) {
    Map<String, Entry.Definition> definitions = new LinkedHashMap<>();
    if (batch.relayed() != null) {
      batch.relayed().definitions().forEach(it -> definitions.put(it.workflow(), it));
    }
    for (Command.AcceptMessage message : batch.messages()) {
      for (Command.Run run : MessageSignals.possibleRuns(message)) {
        addMissing(run.workflow(), run.version(), definitions);
        ChildWorkflows.of(run.fields())
            .versions()
            .forEach((workflow, version) -> addMissing(workflow, version, definitions));
      }
    }
    return batch.relay(List.copyOf(definitions.values()));
  }

  private void addMissing(
      String workflow, long version, Map<String, Entry.Definition> definitions) {
    Entry.Definition definition = catalogs.get().definition(workflow, version);
    if (definition != null && !machine.engine().hasDefinition(workflow, version)) {
      definitions.put(workflow, definition);
    }
  }

  /** Receives replies for messages of one batch. */
  private void onReplies(ReplyBatch batch) {
    int count = batch.correlations().length;
    long id = count == 0 ? 0 : Correlations.withoutMark(batch.correlations()[0]) >>> POSITION_BITS;
    Sent sent = batches.get(id);
    if (sent == null) {
      return;
    }
    long[] correlations = new long[count];
    List<Reply> passed = new ArrayList<>(count);
    int next = 0;
    while (next < count) {
      int position = position(batch, next);
      Reply reply = batch.replies().get(next);
      if (reply instanceof Problem problem && isRepeatable(sent.work, problem)) {
        int size = equalReplies(batch, next);
        repeat(new CommandQueue.Slice(sent.work, position, position + size), problem);
        next += size;
      } else {
        correlations[passed.size()] = sent.work.batch().correlations()[position];
        passed.add(reply);
        next++;
      }
    }
    if (!passed.isEmpty()) {
      ReplyBatch answer = new ReplyBatch(Arrays.copyOf(correlations, passed.size()), passed);
      bus.send(sent.work.batch().replyTo(), answer, Delivery.LOCAL);
    }
    sent.missing -= count;
    if (sent.missing <= 0) {
      batches.remove(id);
      sent.onAnswered.run();
    }
  }

  private static int position(ReplyBatch batch, int index) {
    return (int) (batch.correlations()[index] & ((1 << POSITION_BITS) - 1));
  }

  /** The rules can be replaced while a message waits for a leader. */
  private boolean isRepeatable(Work.Messages work, Problem problem) {
    return LogProblems.lacksLeader(problem)
        || (problem.cause() == Cause.OLD_RULES
            && work.batch().catalogVersion() < catalogs.get().version());
  }

  /** Number of consecutive messages that have the same reply as the first one. */
  private static int equalReplies(ReplyBatch batch, int first) {
    int size = 1;
    while (first + size < batch.replies().size()
        && position(batch, first + size) == position(batch, first) + size
        && batch.replies().get(first + size).equals(batch.replies().get(first))) {
      size++;
    }
    return size;
  }

  private void repeat(CommandQueue.Slice slice, Problem problem) {
    if (problem.cause() == Cause.OLD_RULES) {
      replies.evaluateAgain(slice);
    } else {
      replies.refuse(slice, problem);
    }
  }
}
