package io.distric.workflow;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.message.Violations;
import java.util.Collections;
import java.util.List;

/**
 * Says who may answer a wait, and with which payload.
 *
 * @param roles the sender needs one of these roles; empty: any sender
 * @param payload declared fields of the payload; empty: any payload
 */
record AnswerRule(List<String> roles, List<Schema.Field> payload) {
  /** An administrator could create a key with any role. */
  private static final String ADMIN = "admin";

  /** Returns whether the sender and the payload of a signal fit. */
  boolean admits(Signal signal, WorkflowLanguage language) {
    return admitsSender(signal) && violations(signal, language).isEmpty();
  }

  boolean admitsSender(Signal signal) {
    return roles.isEmpty()
        || signal.roles().contains(ADMIN)
        || !Collections.disjoint(roles, signal.roles());
  }

  List<Violation> violations(Signal signal, WorkflowLanguage language) {
    return payload.isEmpty() ? List.of() : Violations.of(payload, language.parse(signal.payload()));
  }
}
