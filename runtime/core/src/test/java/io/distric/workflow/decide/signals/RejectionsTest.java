package io.distric.workflow.decide.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.match.message.AnswerFields;
import io.distric.workflow.TestWorld;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields that a rejection needs. */
final class RejectionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          approval("done")             | done     | false | ok reason
          approval("done")             | done     | true  | ok limit reason
          approval("done", "rejected") | rejected | true  | ok reason
          approval("done", "rejected") | done     | false | ok limit reason
          approval("rejected")         | rejected | true  | ok limit reason
          signal("done")               | done     | false | ok reason
          """)
  void shouldNeedFewerFieldsOnlyToRejectAnApproval(
      String form, String signal, boolean ok, String needed) {
    // given
    String workflow =
        """
        workflow main {
          wait review: %s with {
            roles: ["risk"],
            payload: { ok: "boolean", limit: "decimal", reason: "string", "note?": "string" }
          }
        }
        """
            .formatted(form);
    Step.Wait wait = (Step.Wait) TestWorld.read(workflow).getFirst().steps().getFirst();

    // when
    var fields = AnswerFields.of(wait).forAnswer(signal, name -> name.equals("ok") && !ok);

    // then
    assertEquals(
        needed,
        fields.stream()
            .filter(it -> !it.optional())
            .map(Schema.Field::name)
            .collect(Collectors.joining(" ")));
  }
}
