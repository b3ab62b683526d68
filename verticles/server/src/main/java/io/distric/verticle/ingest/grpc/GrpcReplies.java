package io.distric.verticle.ingest.grpc;

import io.distric.api.InputViolation;
import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.api.SignalReceipt;
import io.distric.api.StartReceipt;
import io.distric.grpc.v1.MessageError;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendResponse;
import io.distric.verticle.refusal.GrpcResponses;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Encodes replies for gRPC. */
final class GrpcReplies {

  private GrpcReplies() {}

  /** Encodes the answer to a message in a stream. */
  static SendResponse encode(long id, Reply reply) {
    SendResponse.Builder response = SendResponse.newBuilder().setId(id);
    return switch (reply) {
      case Receipt receipt -> response.setReceipt(encode(receipt)).build();
      case Problem problem ->
          response
              .setError(
                  MessageError.newBuilder()
                      .setStatus(GrpcResponses.status(problem).code)
                      .setCode(problem.code())
                      .setDetail(problem.detail())
                      .setRetryAfterSeconds(problem.retryAfterSeconds())
                      .setOutcomeUnknown(problem.outcomeUnknown()))
              .build();
    };
  }

  static MessageReceipt encode(Receipt receipt) {
    return MessageReceipt.newBuilder()
        .setMessageId(receipt.messageId())
        .setAccepted(receipt.accepted())
        .setDuplicate(receipt.duplicate())
        .setCatalogVersion(receipt.catalogVersion())
        .addAllMatched(receipt.matched())
        .addAllInstances(receipt.instances().stream().map(UUID::toString).toList())
        .setPartition(receipt.partition())
        .setPosition(receipt.position())
        .addAllViolations(
            receipt.violations().stream()
                .map(
                    violation ->
                        MessageReceipt.Violation.newBuilder()
                            .setPointer(violation.pointer())
                            .setReason(violation.reason())
                            .build())
                .toList())
        .addAllViolations(receipt.inputViolations().stream().map(GrpcReplies::encodeInput).toList())
        .addAllViolations(
            receipt.starts().stream()
                .filter(StartReceipt::inputDiffers)
                .map(it -> encodeInput(new InputViolation(it.workflow(), "", "input_differs")))
                .toList())
        .addAllStarts(receipt.starts().stream().map(GrpcReplies::encodeStart).toList())
        .setReply(Objects.requireNonNullElse(receipt.reply(), ""))
        .addAllSignals(encodeActions(receipt.signals(), false))
        .addAllCancellations(encodeActions(receipt.signals(), true))
        .build();
  }

  private static MessageReceipt.Violation encodeInput(InputViolation violation) {
    return MessageReceipt.Violation.newBuilder()
        .setPointer(violation.pointer())
        .setReason(violation.reason())
        .setWorkflow(violation.workflow())
        .build();
  }

  private static MessageReceipt.Start encodeStart(StartReceipt start) {
    return MessageReceipt.Start.newBuilder()
        .setWorkflow(start.workflow())
        .setStatus(start.effect().word())
        .setInstance(start.instance().toString())
        .build();
  }

  private static List<MessageReceipt.Signal> encodeActions(
      List<SignalReceipt> all, boolean cancels) {
    return all.stream()
        .filter(it -> it.cancels() == cancels)
        .map(GrpcReplies::encodeSignal)
        .toList();
  }

  private static MessageReceipt.Signal encodeSignal(SignalReceipt signal) {
    SignalReceipt.Counts counts = signal.counts();
    return MessageReceipt.Signal.newBuilder()
        .setWorkflow(signal.workflow())
        .setName(signal.name())
        .setStatus(signal.status().word())
        .setReached(counts == null ? 0 : counts.reached())
        .setRefused(counts == null ? 0 : counts.refused())
        .setInstance(Objects.toString(signal.instance(), ""))
        .setReason(Objects.toString(signal.reason(), ""))
        .build();
  }
}
