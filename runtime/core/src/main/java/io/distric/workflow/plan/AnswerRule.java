package io.distric.workflow.plan;

import io.distric.command.EngineFeature;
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
 * @param exact whether the wait takes no early or ambiguous answer
 * @param separateInRound whether the starter and the other senders of its round are refused
 * @param closed whether a payload with an undeclared field is refused
 * @param barsStarter whether the starter is refused, also without {@code separate}
 * @param needsOffset whether a timestamp in the payload needs an offset
 */
public record AnswerRule(
    List<String> roles,
    boolean separate,
    AnswerFields fields,
    boolean exact,
    boolean separateInRound,
    boolean closed,
    boolean barsStarter,
    boolean needsOffset) {

  static AnswerRule of(Step.Wait wait, int level) {
    Step.Answer answer = wait.answer();
    boolean inRound = answer.separateInRound();
    boolean safe = answer.isApproval() && EngineFeature.SAFE_PLANS.isIn(level);
    boolean exact = safe || answer.approval().isPresent();
    return new AnswerRule(
        answer.roles(),
        answer.separate() && !inRound,
        AnswerFields.of(wait, exact),
        exact,
        inRound,
        safe,
        safe && !answer.admitsStarter(),
        EngineFeature.SAFE_PLANS.isIn(level));
  }

  /** Returns whether the wait is an approval in either form. */
  public boolean isApproval() {
    return exact || separate || !roles.isEmpty();
  }

  /** Returns the declared fields of the payload. */
  public List<Schema.Field> payload() {
    return fields.declared();
  }

  /** Returns how the payload of a signal differs from the declared one. */
  public List<Violation> violations(String signal, byte[] json, WorkflowLanguage language) {
    if (payload().isEmpty() && !closed) {
      return List.of();
    }
    Value value = language.parse(json);
    List<Schema.Field> needed = fields.forAnswer(signal, name -> isFalse(value, name));
    return closed ? Violations.ofClosed(needed, value) : Violations.of(needed, value, needsOffset);
  }

  private static boolean isFalse(Value payload, String name) {
    return payload instanceof Value.Fields object
        && Value.Bool.of(false).equals(object.fields().get(name));
  }
}
