package io.distric.workflow.plan;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.message.AnswerFields;
import io.distric.dsl.match.message.Violations;
import io.distric.dsl.value.Value;
import java.util.List;

/**
 * Says who may answer a wait, and with which payload.
 *
 * @param roles the sender needs one of these roles; empty: any sender
 * @param separate whether the starter and the senders of other such answers are refused
 * @param fields the fields that its answers need
 * @param exact whether the wait has the form {@code approval(…)}, and so takes no early or
 *     ambiguous answer
 * @param separateInRound whether the starter and the other senders of its round are refused
 */
public record AnswerRule(
    List<String> roles,
    boolean separate,
    AnswerFields fields,
    boolean exact,
    boolean separateInRound) {

  static AnswerRule of(Step.Wait wait) {
    Step.Answer answer = wait.answer();
    boolean inRound = answer.separateInRound();
    return new AnswerRule(
        answer.roles(),
        answer.separate() && !inRound,
        AnswerFields.of(wait),
        answer.approval().isPresent(),
        inRound);
  }

  /** Returns whether the wait is an approval in either form. */
  public boolean isApproval() {
    return exact || separate || !roles.isEmpty();
  }

  /** Returns the declared fields of the payload; empty: any payload. */
  public List<Schema.Field> payload() {
    return fields.declared();
  }

  /** Returns how the payload of a signal differs from the declared one. */
  public List<Violation> violations(String signal, byte[] json, WorkflowLanguage language) {
    if (payload().isEmpty()) {
      return List.of();
    }
    Value value = language.parse(json);
    return Violations.of(fields.forAnswer(signal, name -> isFalse(value, name)), value);
  }

  private static boolean isFalse(Value payload, String name) {
    return payload instanceof Value.Fields object
        && Value.Bool.of(false).equals(object.fields().get(name));
  }
}
