package io.distric.qa.coordination;

import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.InboundMessage;
import java.util.List;

/**
 * Creates messages as an HTTP server receives them, and batches as the rule evaluation sends them.
 */
final class TestBatches {

  private TestBatches() {}

  /** Returns a batch with one message, which the rule {@code rule} has matched. */
  static EvaluatedBatch of(String id, long bodyHash, byte[] body, List<Command.Run> runs) {
    Command.AcceptMessage message =
        new Command.AcceptMessage(
            "client",
            id,
            bodyHash,
            null,
            null,
            0,
            1,
            List.of("rule"),
            body,
            FieldChanges.NONE,
            runs,
            List.of(),
            TaggedFields.NONE);
    return new EvaluatedBatch(
        "ingest", 0, 1, new long[] {1}, List.of(message), 0, List.of(inbound(1, id, body)), null);
  }

  static InboundMessage inbound(long correlation, String id, byte[] body) {
    return new InboundMessage(
        correlation,
        "client",
        id,
        null,
        null,
        null,
        body,
        0,
        body.length,
        null,
        TaggedFields.NONE,
        InboundMessage.Format.JSON,
        null,
        false,
        null,
        null,
        false,
        InboundMessage.ALONE,
        false,
        null);
  }
}
