package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.message.FirstCopy;
import io.distric.message.PartialHash;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandRepliesTest {

  private static final long PARTIAL = PartialHash.of(0, 1);
  private static final List<String> RULE = List.of("pay");

  @Test
  void shouldAskForTheSameIdIfTheHashesCannotBeCompared() {
    assertAnswer(ProblemCode.NOT_READY, PARTIAL, 7, RULE);
    assertAnswer(ProblemCode.NOT_READY, 7, PARTIAL, RULE);
  }

  @Test
  void shouldAskForANewIdForAnotherBodyOrAStartByName() {
    assertAnswer(ProblemCode.KEY_REUSED, 7, 8, RULE);
    assertAnswer(ProblemCode.KEY_REUSED, PARTIAL, PartialHash.of(0, 2), RULE);
    assertAnswer(ProblemCode.KEY_REUSED, PARTIAL, 7, List.of());
  }

  private static void assertAnswer(ProblemCode code, long first, long hash, List<String> matched) {
    byte[] body = {'{', '}'};
    var run = new Command.Run("pay", "payout", 1, body, Options.NONE, TaggedFields.NONE);
    var message =
        new Command.AcceptMessage(
            "shop",
            "m1",
            hash,
            null,
            null,
            0,
            1,
            matched,
            body,
            FieldChanges.NONE,
            List.of(run),
            List.of(),
            TaggedFields.NONE);
    var rejection = new Outcome.Rejection(Outcome.Reason.KEY_REUSED, "use a new id");
    assertEquals(
        code.code(), CommandReplies.ofReusedId(message, new FirstCopy(first, 1), rejection).code());
  }
}
