package io.distric.verticle.link.wire;

import com.google.protobuf.UnsafeByteOperations;
import io.distric.api.InputViolation;
import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.api.SignalReceipt;
import io.distric.api.StartReceipt;
import io.distric.cause.Cause;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.dsl.match.Violation;
import io.distric.grpc.v1.LogEntry;
import io.distric.grpc.v1.MessageBatch;
import io.distric.grpc.v1.Submitted;
import io.distric.protocol.CommandResult;
import io.distric.protocol.Correlations;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.JournalPart;
import io.distric.protocol.MemberChange;
import io.distric.protocol.OperatorCommands;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts messages between coordinators to and from Protocol Buffers. Encodes batches and commands
 * as log entries, without the fields that only the leader sets.
 */
public final class PeerMessages {

  private PeerMessages() {}

  /** Encodes a batch. */
  public static MessageBatch encode(EvaluatedBatch batch) {
    EvaluatedBatch.Relayed relayed = batch.relayed();
    if (relayed == null) {
      throw new IllegalArgumentException(
          "internal error: the batch is not prepared for another node");
    }
    Entry entry = new Entry(0, 0, List.of(), relayed.definitions(), List.copyOf(batch.messages()));
    return MessageBatch.newBuilder()
        .setPartition(batch.partition())
        .setCatalogVersion(batch.catalogVersion())
        .setReceivedAt(batch.receivedAt())
        .setEntry(UnsafeByteOperations.unsafeWrap(EntryCodec.encode(entry, EntryCodec.FORMAT_2)))
        .addAllByteHashes(Arrays.stream(relayed.byteHashes()).boxed().toList())
        .addAllConnections(Arrays.stream(relayed.connections()).boxed().toList())
        .addAllAwaited(
            IntStream.range(0, batch.correlations().length)
                .filter(i -> Correlations.awaitsResults(batch.correlations()[i]))
                .boxed()
                .toList())
        .build();
  }

  /**
   * Decodes a batch.
   *
   * @param correlations for the replies; one for each message
   */
  public static EvaluatedBatch decode(MessageBatch batch, String replyTo, long[] correlations) {
    Entry entry = EntryCodec.decode(batch.getEntry().asReadOnlyByteBuffer());
    List<Command.AcceptMessage> messages = new ArrayList<>(entry.commands().size());
    entry.commands().forEach(command -> messages.add((Command.AcceptMessage) command));
    long[] hashes = batch.getByteHashesList().stream().mapToLong(Long::longValue).toArray();
    int[] connections = batch.getConnectionsList().stream().mapToInt(Integer::intValue).toArray();
    return new EvaluatedBatch(
        replyTo,
        batch.getPartition(),
        batch.getCatalogVersion(),
        correlations,
        messages,
        batch.getReceivedAt(),
        List.of(),
        new EvaluatedBatch.Relayed(entry.definitions(), hashes, connections));
  }

  public static io.distric.grpc.v1.Reply encode(Reply reply) {
    return switch (reply) {
      case Receipt receipt ->
          io.distric.grpc.v1.Reply.newBuilder().setReceipt(encode(receipt)).build();
      case Problem problem ->
          io.distric.grpc.v1.Reply.newBuilder().setProblem(encodeProblem(problem)).build();
    };
  }

  private static io.distric.grpc.v1.Problem encodeProblem(Problem problem) {
    return io.distric.grpc.v1.Problem.newBuilder()
        .setStatus(problem.status())
        .setCode(problem.code())
        .setTitle(problem.title())
        .setDetail(problem.detail())
        .setRetryAfterSeconds(problem.retryAfterSeconds())
        .setOutcomeUnknown(problem.outcomeUnknown())
        .setCause(problem.cause().name())
        .build();
  }

  private static io.distric.grpc.v1.Receipt encode(Receipt receipt) {
    io.distric.grpc.v1.Receipt.Builder encoded =
        io.distric.grpc.v1.Receipt.newBuilder()
            .setMessageId(receipt.messageId())
            .setDuplicate(receipt.duplicate())
            .setCatalogVersion(receipt.catalogVersion())
            .addAllMatched(receipt.matched())
            .setPosition(receipt.position());
    for (Violation violation : receipt.violations()) {
      encoded.addViolations(violation.pointer()).addViolations(violation.reason());
    }
    receipt.instances().forEach(id -> encoded.addInstances(WorkerMessages.encode(id)));
    if (receipt.reply() != null) {
      encoded.setReply(receipt.reply());
    }
    if (!receipt.starts().isEmpty()) {
      WireWriter starts = new WireWriter(64);
      StartReceipt.write(starts, receipt.starts());
      encoded.setStarts(UnsafeByteOperations.unsafeWrap(starts.toByteArray()));
    }
    if (!receipt.signals().isEmpty()) {
      WireWriter signals = new WireWriter(64);
      SignalReceipt.write(signals, receipt.signals());
      encoded.setSignals(UnsafeByteOperations.unsafeWrap(signals.toByteArray()));
    }
    if (!receipt.inputViolations().isEmpty()) {
      WireWriter violations = new WireWriter(64);
      InputViolation.write(violations, receipt.inputViolations());
      encoded.setInputViolations(UnsafeByteOperations.unsafeWrap(violations.toByteArray()));
    }
    return encoded.build();
  }

  public static Reply decode(io.distric.grpc.v1.Reply reply, int partition) {
    if (reply.hasReceipt()) {
      io.distric.grpc.v1.Receipt receipt = reply.getReceipt();
      List<Violation> violations = new ArrayList<>();
      for (int i = 0; i + 1 < receipt.getViolationsCount(); i += 2) {
        violations.add(new Violation(receipt.getViolations(i), receipt.getViolations(i + 1)));
      }
      return new Receipt(
          receipt.getMessageId(),
          true,
          receipt.getDuplicate(),
          receipt.getCatalogVersion(),
          List.copyOf(receipt.getMatchedList()),
          receipt.getInstancesList().stream().map(WorkerMessages::id).toList(),
          partition,
          receipt.getPosition(),
          List.copyOf(violations),
          SignalReceipt.read(new WireReader(receipt.getSignals().toByteArray())),
          receipt.getReply().isEmpty() ? null : receipt.getReply(),
          InputViolation.read(new WireReader(receipt.getInputViolations().toByteArray())),
          StartReceipt.read(new WireReader(receipt.getStarts().toByteArray())));
    }
    return decode(reply.getProblem());
  }

  private static Problem decode(io.distric.grpc.v1.Problem problem) {
    return new Problem(
        problem.getStatus(),
        problem.getCode(),
        problem.getTitle(),
        problem.getDetail(),
        "",
        problem.getRetryAfterSeconds(),
        problem.getOutcomeUnknown(),
        List.of(),
        Cause.named(problem.getCause()));
  }

  public static LogEntry encode(RelayedEntry entry) {
    return LogEntry.newBuilder()
        .setGroup(entry.group())
        .setClient(UnsafeByteOperations.unsafeWrap(entry.client()))
        .setCall(entry.call())
        .setShared(entry.shared())
        .setEntry(UnsafeByteOperations.unsafeWrap(entry.bytes()))
        .build();
  }

  public static RelayedEntry decode(LogEntry entry) {
    return new RelayedEntry(
        entry.getGroup(),
        entry.getClient().toByteArray(),
        entry.getCall(),
        entry.getEntry().toByteArray(),
        entry.getShared());
  }

  /** Encodes the answer to a stored entry. */
  public static Submitted stored(RelayedEntry.Answer answer) {
    return Submitted.newBuilder()
        .setResult(Submitted.Result.STORED)
        .setIndex(answer.index())
        .setAnswer(UnsafeByteOperations.unsafeWrap(answer.result()))
        .setRequiredIndex(answer.requiredIndex())
        .build();
  }

  /** Decodes the answer to a stored entry. */
  public static RelayedEntry.Answer answer(Submitted stored) {
    return new RelayedEntry.Answer(
        stored.getIndex(), stored.getAnswer().toByteArray(), stored.getRequiredIndex());
  }

  /** Encodes commands. */
  public static io.distric.grpc.v1.OperatorCommands encode(OperatorCommands commands) {
    Entry entry = new Entry(0, 0, List.of(), List.of(), commands.commands());
    return io.distric.grpc.v1.OperatorCommands.newBuilder()
        .setPartition(commands.partition())
        .setEntry(UnsafeByteOperations.unsafeWrap(EntryCodec.encode(entry, EntryCodec.FORMAT_2)))
        .build();
  }

  public static OperatorCommands decode(io.distric.grpc.v1.OperatorCommands commands) {
    Entry entry = EntryCodec.decode(commands.getEntry().asReadOnlyByteBuffer());
    return new OperatorCommands(commands.getPartition(), entry.commands());
  }

  public static io.distric.grpc.v1.MemberChange encode(MemberChange change) {
    return io.distric.grpc.v1.MemberChange.newBuilder()
        .setAction(io.distric.grpc.v1.MemberChange.Action.valueOf(change.action().name()))
        .setGroup(change.group())
        .setNode(change.node())
        .build();
  }

  public static MemberChange decode(io.distric.grpc.v1.MemberChange change) {
    return new MemberChange(
        MemberChange.Action.valueOf(change.getAction().name()),
        change.getGroup(),
        change.getNode());
  }

  public static io.distric.grpc.v1.JournalPart encode(JournalPart part) {
    return io.distric.grpc.v1.JournalPart.newBuilder()
        .setFrom(part.from())
        .setTo(part.to())
        .setChanged(part.changed())
        .setFrames(UnsafeByteOperations.unsafeWrap(part.frames()))
        .build();
  }

  public static JournalPart decode(io.distric.grpc.v1.JournalPart part) {
    return new JournalPart(
        part.getFrom(), part.getTo(), part.getChanged(), part.getFrames().toByteArray());
  }

  public static Submitted encode(@Nullable Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return encode(failure.getCause());
    }
    Submitted.Result result =
        switch (failure) {
          case null -> Submitted.Result.STORED;
          case ReplicaGroup.NotLeadingException _ -> Submitted.Result.NOT_LEADING;
          case ReplicaGroup.EntryTooLargeException _ -> Submitted.Result.TOO_LARGE;
          default -> Submitted.Result.UNKNOWN;
        };
    String reason = failure == null ? "" : String.valueOf(failure.getMessage());
    return Submitted.newBuilder().setResult(result).setReason(reason).build();
  }

  /** Encodes the result of an operator's commands. */
  public static Submitted submitted(CommandResult result) {
    return switch (result) {
      case CommandResult.Stored(long index) ->
          Submitted.newBuilder().setResult(Submitted.Result.STORED).setIndex(index).build();
      case CommandResult.Refused(Problem problem) ->
          Submitted.newBuilder()
              .setResult(Submitted.Result.UNKNOWN)
              .setProblem(encodeProblem(problem))
              .build();
    };
  }

  /** Decodes the result of an operator's commands. */
  public static CommandResult result(Submitted submitted) {
    if (submitted.getResult() == Submitted.Result.STORED) {
      return new CommandResult.Stored(submitted.getIndex());
    }
    return new CommandResult.Refused(decode(submitted.getProblem()));
  }

  /** The failure that another coordinator reports, or null. */
  public static @Nullable Throwable decode(Submitted submitted) {
    return switch (submitted.getResult()) {
      case STORED -> null;
      case NOT_LEADING -> new ReplicaGroup.NotLeadingException(submitted.getReason());
      case TOO_LARGE -> new ReplicaGroup.EntryTooLargeException(submitted.getReason());
      case UNKNOWN, RESULT_UNSPECIFIED, UNRECOGNIZED ->
          new ReplicaGroup.OutcomeUnknownException(submitted.getReason(), null);
    };
  }
}
