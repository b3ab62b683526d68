package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InputViolation;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.api.StartReceipt;
import io.distric.dsl.match.Violation;
import io.distric.grpc.v1.Submitted;
import io.distric.protocol.CommandResult;
import io.distric.replica.ReplicaGroup;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class PeerMessagesTest {

  @Test
  void shouldKeepTheViolationsOfAReceipt() {
    // given
    Reply receipt =
        new Receipt(
            "m",
            true,
            false,
            1,
            List.of(),
            List.of(),
            0,
            "p",
            List.of(new Violation("/due", "is missing")),
            List.of(),
            null,
            List.of(new InputViolation("remind", "/cents", "is missing")),
            List.of(new StartReceipt("remind", StartReceipt.Effect.BATCHED, new UUID(1, 2))));

    // then
    assertEquals(receipt, PeerMessages.decode(PeerMessages.encode(receipt), 0));
  }

  @Test
  void shouldKeepTheResultOfCommands() {
    // given
    List<CommandResult> results =
        List.of(
            new CommandResult.Stored(17),
            new CommandResult.Refused(ProblemCode.KEY_REUSED.problem("the key is in use")),
            new CommandResult.Refused(ProblemCode.NOT_READY.retry("no leader", 1)),
            new CommandResult.Refused(ProblemCode.OUTCOME_UNKNOWN.unknown("no answer", 1)));

    // when
    List<Submitted> sent = results.stream().map(PeerMessages::submitted).toList();

    // then
    assertEquals(results, sent.stream().map(PeerMessages::result).toList());
  }

  @Test
  void shouldReportARefusalThatAFutureHasWrapped() {
    // when
    Submitted sent =
        PeerMessages.encode(new CompletionException(new ReplicaGroup.NotLeadingException("why")));

    // then
    assertEquals(Submitted.Result.NOT_LEADING, sent.getResult());
    assertEquals("why", sent.getReason());
  }
}
