package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.ProblemJson;
import io.distric.cause.Cause;
import io.distric.grpc.v1.Submitted;
import io.distric.protocol.CommandResult;
import io.distric.verticle.link.wire.PeerMessages;
import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The cause of a refusal reaches other coordinators. */
final class ProblemCausesTest {

  @ParameterizedTest
  @EnumSource
  void shouldSendTheCauseWhateverTheTextSays(Cause cause) {
    Problem problem =
        ProblemCode.NOT_READY.retry("nothing was accepted: or was it?", 1).because(cause);

    assertEquals(problem, PeerMessages.decode(PeerMessages.encode(problem), 0));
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
