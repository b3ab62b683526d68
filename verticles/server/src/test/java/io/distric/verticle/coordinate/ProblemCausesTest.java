package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.ProblemJson;
import io.distric.cause.Cause;
import io.distric.grpc.v1.Submitted;
import io.distric.protocol.CommandResult;
import io.distric.verticle.link.wire.PeerMessages;
import io.distric.verticle.refusal.StorageLimits;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The cause of a refusal reaches other coordinators, of this release and of older ones. */
final class ProblemCausesTest {

  @ParameterizedTest
  @EnumSource
  void shouldSendTheCauseWhateverTheTextSays(Cause cause) {
    Problem problem =
        ProblemCode.NOT_READY.retry("nothing was accepted: or was it?", 1).because(cause);

    assertEquals(problem, PeerMessages.decode(PeerMessages.encode(problem), 0));
  }

  static List<Problem> refusals() {
    var undelivered =
        (CommandResult.Refused) Delivery.withoutReply(new ReplyException(ReplyFailure.NO_HANDLERS));
    return List.of(
        LogProblems.STOPPING,
        LogProblems.OLD_RULES,
        StorageLimits.RESERVE_FULL,
        undelivered.problem());
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void shouldHaveTextsThatTellOlderNodesTheCause(Problem problem) {
    assertNotEquals(Cause.OTHER, problem.cause());
    assertEquals(problem, receivedWithCause(problem, ""));
    // Older nodes compare whole problems.
    assertEquals(1, problem.retryAfterSeconds());
  }

  @Test
  void shouldIgnoreACauseOfANewerRelease() {
    assertEquals(Cause.OTHER, receivedWithCause(LogProblems.STOPPING, "UNHEARD_OF").cause());
  }

  @Test
  void shouldOfferTheConfirmationOfUnrecordedEffects() {
    Problem plain = ProblemCode.NOT_POSSIBLE.problem("no");

    assertEquals("", confirmation(plain));
    assertEquals(
        "accept_unrecorded_effects", confirmation(plain.because(Cause.UNRECORDED_EFFECTS)));
  }

  private static String confirmation(Problem problem) {
    return Buffer.buffer(ProblemJson.bytes(problem, "/"))
        .toJsonObject()
        .getString("confirm_with", "");
  }

  private static Problem receivedWithCause(Problem problem, String cause) {
    Submitted sent = PeerMessages.submitted(new CommandResult.Refused(problem));
    Submitted changed =
        sent.toBuilder().setProblem(sent.getProblem().toBuilder().setCause(cause)).build();
    return ((CommandResult.Refused) PeerMessages.result(changed)).problem();
  }
}
