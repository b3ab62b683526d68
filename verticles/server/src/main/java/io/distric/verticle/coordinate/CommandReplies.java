package io.distric.verticle.coordinate;

import io.distric.api.ClusterCursors;
import io.distric.api.Event;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.command.Command;
import io.distric.message.FirstCopy;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.distric.protocol.Correlations;
import io.distric.protocol.EndedInstances;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.verticle.vertx.Delivery;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Replies to the senders of commands. Confined to the partition's context. */
final class CommandReplies {

  /** Beyond this number, the results of the oldest instances come from the sender's replica. */
  private static final int AWAITED_MAX = 1 << 14;

  private final EventBus bus;
  private final int partition;
  private final EntryBuilder builder;
  private final ClusterCursors cursors;
  private final BiPredicate<CommandQueue.Slice, Problem> holder;
  private final BiFunction<String, String, @Nullable FirstCopy> firstCopies;
  private final Predicate<Work.Messages> looksUpAgain;

  /** The reply address for each instance whose result a client of another node awaits. */
  private final SequencedMap<UUID, String> awaited = new LinkedHashMap<>();

  /**
   * Creates the replies of a partition.
   *
   * @param holder is offered refused commands; returns true if it keeps them for another leader
   * @param firstCopies finds an accepted message by its client and id
   * @param looksUpAgain is offered messages to propose again; takes those that need a new claim
   */
  CommandReplies(
      EventBus bus,
      int partition,
      EntryBuilder builder,
      ClusterCursors cursors,
      BiPredicate<CommandQueue.Slice, Problem> holder,
      BiFunction<String, String, @Nullable FirstCopy> firstCopies,
      Predicate<Work.Messages> looksUpAgain) {
    this.looksUpAgain = looksUpAgain;
    this.firstCopies = firstCopies;
    this.holder = holder;
    this.bus = bus;
    this.partition = partition;
    this.builder = builder;
    this.cursors = cursors;
  }

  /**
   * Replies to the senders of the commands in an applied entry.
   *
   * @return messages without a reply, which have to be proposed again
   */
  List<Work.Messages> entryApplied(ProposedEntry entry, Applied applied) {
    int first = 0;
    List<Work.Messages> again = new ArrayList<>();
    for (CommandQueue.Slice slice : entry.slices()) {
      List<Outcome> outcomes = applied.outcomes().subList(first, first + slice.size());
      switch (slice.work()) {
        case Work.Messages messages -> {
          SortedMap<Integer, Command.AcceptMessage> retries = retries(slice, messages, outcomes);
          replyToMessages(slice, messages.batch(), outcomes, retries);
          if (!retries.isEmpty() && !looksUpAgain.test(messages.part(retries))) {
            again.add(messages.part(retries));
          }
        }
        case Work.Reports reports -> replyToWorker(slice, reports.request(), outcomes);
        case Work.Operations operations ->
            replyToOperator(slice, operations.request(), outcomes, applied.index());
        case Work.KeyCommands keys ->
            keys.onEnd().accept(outcomes.stream().allMatch(Outcome.Done.class::isInstance));
        case Work.LeaderCommands _ -> {}
      }
      first += slice.size();
    }
    return again;
  }

  /** Replies when the last report has been applied. After a failure, the worker repeats all. */
  private static void replyToWorker(
      CommandQueue.Slice slice, Message<?> request, List<Outcome> outcomes) {
    for (Outcome outcome : outcomes) {
      if (outcome instanceof Outcome.Rejection(var reason, String why, _)
          && reason == Outcome.Reason.OVERLOADED) {
        request.fail(ProblemCode.OVERLOADED.status(), why);
        return;
      }
    }
    if (slice.to() == slice.work().size()) {
      request.reply(null);
    }
  }

  private static void replyToOperator(
      CommandQueue.Slice slice, Message<?> request, List<Outcome> outcomes, long index) {
    for (Outcome outcome : outcomes) {
      if (outcome instanceof Outcome.Rejection rejection) {
        request.reply(new CommandResult.Refused(problem(rejection)), Delivery.LOCAL);
        return;
      }
    }
    if (slice.to() == slice.work().size()) {
      request.reply(new CommandResult.Stored(index), Delivery.LOCAL);
    }
  }

  /** Replies that commands were not accepted, or that their outcome is unknown. */
  void refuse(CommandQueue.Slice slice, Problem problem) {
    if (holder.test(slice, problem)) {
      return;
    }
    switch (slice.work()) {
      case Work.Messages messages -> {
        long[] correlations =
            Arrays.copyOfRange(messages.batch().correlations(), slice.from(), slice.to());
        send(
            messages.batch(),
            correlations,
            Collections.nCopies(correlations.length, toSender(problem)));
      }
      case Work.Reports reports -> reports.request().fail(problem.status(), problem.detail());
      case Work.Operations operations ->
          operations
              .request()
              .reply(new CommandResult.Refused(ofWhole(slice, problem)), Delivery.LOCAL);
      case Work.KeyCommands keys -> keys.onEnd().accept(false);
      case Work.LeaderCommands _ -> {
        // The leader creates the commands again if they are still needed.
      }
    }
  }

  /** A request must not be repeated if another entry may have stored some of its commands. */
  private static Problem ofWhole(CommandQueue.Slice slice, Problem problem) {
    return slice.size() < slice.work().size() && LogProblems.lacksLeader(problem)
        ? ProblemCode.OUTCOME_UNKNOWN.unknown(
            "the leader changed, and may have stored a part of the commands", 1)
        : problem;
  }

  /** Adds what a client has to do if its message may have been accepted. */
  private static Problem toSender(Problem problem) {
    return problem.outcomeUnknown()
        ? ProblemCode.OUTCOME_UNKNOWN.unknown(
            problem.detail()
                + "; the message may have been accepted, so send it again with the same id",
            problem.retryAfterSeconds())
        : problem;
  }

  /** Sends messages back to an evaluator, which uses the current rules. */
  void evaluateAgain(CommandQueue.Slice slice) {
    if (slice.work() instanceof Work.Messages(var batch, _)) {
      // A batch from another node does not contain the original messages.
      if (batch.relayed() != null) {
        refuse(slice, LogProblems.OLD_RULES);
        return;
      }
      List<InboundMessage> inbound = batch.inbound().subList(slice.from(), slice.to());
      bus.send(
          Addresses.EVALUATE,
          new MessageBatch(batch.replyTo(), batch.receivedAt(), List.copyOf(inbound)),
          Delivery.LOCAL);
    }
  }

  /** Messages that have to be proposed again, by their position in the batch. */
  private SortedMap<Integer, Command.AcceptMessage> retries(
      CommandQueue.Slice slice, Work.Messages work, List<Outcome> outcomes) {
    SortedMap<Integer, Command.AcceptMessage> retries = new TreeMap<>();
    for (int i = 0; i < slice.size(); i++) {
      int position = slice.from() + i;
      Command.AcceptMessage message = work.batch().messages().get(position);
      switch (outcomes.get(i)) {
        case Outcome.DefinitionMissing missing -> {
          builder.definitionMissing(missing.workflow(), missing.version());
          retries.put(position, message);
        }
        case Outcome.Rejection(var reason, _, _) when reason == Outcome.Reason.KEY_REUSED -> {
          FirstCopy first = firstCopies.apply(message.client(), message.messageId());
          if (first != null && repeats(message, work.batch().byteHash(position), first)) {
            retries.put(position, message.withBodyHash(first.bodyHash()));
          }
        }
        case Outcome.Rejection _, Outcome.Accepted _, Outcome.Done _ -> {}
      }
    }
    return retries;
  }

  /**
   * Returns whether the first copy only has another kind of hash. The first release stored a hash
   * of the bytes, not of the JSON value. A start by name has no rules, which could have changed.
   */
  private static boolean repeats(Command.AcceptMessage message, long bytesHash, FirstCopy first) {
    return first.bodyHash() != message.bodyHash()
        && (first.bodyHash() == bytesHash
            || (!isByName(message)
                && first.isFromOtherRules(message.bodyHash(), message.catalogVersion())));
  }

  private static boolean isByName(Command.AcceptMessage message) {
    return message.matched().isEmpty() && !message.runs().isEmpty();
  }

  /** The advice to use a new id would make an identical repetition run twice. */
  static Problem ofReusedId(
      Command.AcceptMessage message, @Nullable FirstCopy first, Outcome.Rejection rejection) {
    return first != null
            && !isByName(message)
            && first.wasUnknownFor(message.bodyHash(), message.catalogVersion())
        ? ProblemCode.NOT_READY.retry(
            "this node could not yet compare the message with the first one that had the id '%s'; send it again with the same id"
                .formatted(message.messageId()),
            1)
        : problem(rejection);
  }

  private void replyToMessages(
      CommandQueue.Slice slice,
      EvaluatedBatch batch,
      List<Outcome> outcomes,
      SortedMap<Integer, Command.AcceptMessage> retries) {
    List<Reply> replies = new ArrayList<>(slice.size());
    long[] correlations = new long[slice.size()];
    for (int i = 0; i < slice.size(); i++) {
      int position = slice.from() + i;
      if (!retries.containsKey(position)) {
        correlations[replies.size()] = batch.correlations()[position];
        replies.add(reply(batch.messages().get(position), outcomes.get(i)));
        if (batch.relayed() != null
            && Correlations.awaitsResults(batch.correlations()[position])
            && outcomes.get(i) instanceof Outcome.Accepted accepted) {
          accepted.instances().forEach(instance -> await(instance, batch.replyTo()));
        }
      }
    }
    if (!replies.isEmpty()) {
      send(batch, Arrays.copyOf(correlations, replies.size()), replies);
    }
  }

  private void await(UUID instance, String replyTo) {
    awaited.put(instance, replyTo);
    if (awaited.size() > AWAITED_MAX) {
      awaited.pollFirstEntry();
    }
  }

  /** Sends the results of an entry to the nodes that await them. Call it after the receipts. */
  void sendResults(Applied applied) {
    if (awaited.isEmpty()) {
      return;
    }
    Map<String, List<Event.InstanceChanged>> byAddress = new LinkedHashMap<>();
    for (Event event : applied.events()) {
      if (event instanceof Event.InstanceChanged changed && changed.status().terminal()) {
        String address = awaited.remove(changed.instance());
        if (address != null) {
          byAddress.computeIfAbsent(address, _ -> new ArrayList<>()).add(changed);
        }
      }
    }
    byAddress.forEach(
        (address, ends) ->
            bus.send(
                address, new EndedInstances(partition, applied.index(), ends), Delivery.LOCAL));
  }

  private void send(EvaluatedBatch batch, long[] correlations, List<? extends Reply> replies) {
    bus.send(batch.replyTo(), new ReplyBatch(correlations, List.copyOf(replies)), Delivery.LOCAL);
  }

  private Reply reply(Command.AcceptMessage message, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Accepted accepted ->
          new Receipt(
              message.messageId(),
              true,
              accepted.duplicate(),
              accepted.catalogVersion(),
              accepted.matched(),
              accepted.instances(),
              partition,
              cursors.after(partition, accepted.index(), accepted.ordinal()),
              message.violations(),
              accepted.signals(),
              accepted.reply(),
              accepted.violations(),
              accepted.starts());
      case Outcome.Rejection rejection when rejection.reason() == Outcome.Reason.KEY_REUSED ->
          ofReusedId(message, firstCopies.apply(message.client(), message.messageId()), rejection);
      case Outcome.Rejection rejection -> problem(rejection);
      case Outcome.Done _ ->
          ProblemCode.INTERNAL.problem(
              "internal error: the engine applied the message without a receipt");
      case Outcome.DefinitionMissing missing ->
          ProblemCode.INTERNAL.problem(
              "internal error: the definition of workflow '" + missing.workflow() + "' is missing");
    };
  }

  private static Problem problem(Outcome.Rejection rejection) {
    Problem problem =
        switch (rejection.reason()) {
          case KEY_REUSED -> ProblemCode.KEY_REUSED.problem(rejection.message());
          case OVERLOADED -> ProblemCode.OVERLOADED.retry(rejection.message(), 1);
          case NOT_FOUND -> ProblemCode.INSTANCE_NOT_FOUND.problem(rejection.message());
          case NOT_POSSIBLE -> ProblemCode.NOT_POSSIBLE.problem(rejection.message());
          case ROLE_MISSING -> ProblemCode.ANSWER_NOT_ALLOWED.problem(rejection.message());
          case START_NOT_ALLOWED -> ProblemCode.START_NOT_ALLOWED.problem(rejection.message());
          case APPROVAL_AVOIDED -> ProblemCode.APPROVAL_AVOIDED.problem(rejection.message());
          case VALUE_TOO_LARGE -> ProblemCode.VALUE_TOO_LARGE.problem(rejection.message());
          case BAD_PAYLOAD -> ProblemCode.BAD_SIGNAL_PAYLOAD.problem(rejection.message());
          case BAD_KEY -> ProblemCode.BAD_START_KEY.problem(rejection.message());
          case STALE_ATTEMPT, BAD_DEFINITION, INTERNAL ->
              ProblemCode.INTERNAL.problem(rejection.message());
        };
    return problem.because(rejection.cause());
  }
}
