package io.distric.workflow.plan;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.message.Violations;
import java.util.List;

/**
 * Says who may answer a wait, and with which payload.
 *
 * @param roles the sender needs one of these roles; empty: any sender
 * @param separate whether the starter and the senders of other such answers are refused
 * @param payload declared fields of the payload; empty: any payload
 * @param exact whether the wait has the form {@code approval(…)}, and so takes no early or
 *     ambiguous answer
 * @param separateInRound whether the starter and the other senders of its round are refused
 */
public record AnswerRule(
    List<String> roles,
    boolean separate,
    List<Schema.Field> payload,
    boolean exact,
    boolean separateInRound) {

  static AnswerRule of(Step.Answer answer) {
    boolean inRound = answer.separateInRound();
    return new AnswerRule(
        answer.roles(),
        answer.separate() && !inRound,
        answer.payload(),
        answer.approval().isPresent(),
        inRound);
  }

  /** Returns whether the wait is an approval in either form. */
  public boolean isApproval() {
    return exact || separate || !roles.isEmpty();
  }

  /** Returns how the payload of a signal differs from the declared one. */
  public List<Violation> violations(byte[] json, WorkflowLanguage language) {
    return payload.isEmpty() ? List.of() : Violations.of(payload, language.parse(json));
  }
}
