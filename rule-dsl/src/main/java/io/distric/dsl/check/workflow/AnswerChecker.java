package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.RoleNames;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;

/** Checks the roles and the declared payload of a wait. */
record AnswerChecker(ItemDiagnostics diagnostics) {

  void check(Step.Wait pause) {
    Step.Answer answer = pause.answer();
    if (pause.signal().isEmpty() && !answer.equals(Step.Answer.ANY)) {
      diagnostics.error(
          DiagnosticCode.WAIT_WITHOUT_SIGNAL,
          pause.span(),
          "'%s' waits for a time, so it cannot have %s"
              .formatted(pause.id(), answer.separate() ? "separate" : "roles, payload or where"),
          "wait for a signal, and give the time as its timeout");
    }
    if (answer.approval().isPresent() && answer.roles().isEmpty() && !answer.separate()) {
      diagnostics.error(
          DiagnosticCode.BAD_ROLE,
          pause.span(),
          "the approval '%s' does not say who may answer it".formatted(pause.id()),
          "add roles, such as roles: [\"finance\"]; with [\"client\"], each client may answer");
    }
    for (String role : answer.roles()) {
      if (!RoleNames.isValid(role)) {
        diagnostics.error(
            DiagnosticCode.BAD_ROLE,
            pause.span(),
            "no key can have the role '%s' that '%s' needs".formatted(role, pause.id()),
            RoleNames.FORM);
      }
    }
    checkNoDefaults(pause, answer.payload());
  }

  private void checkNoDefaults(Step.Wait pause, List<Schema.Field> fields) {
    for (Schema.Field field : fields) {
      if (field.fallback().isPresent()) {
        diagnostics.error(
            DiagnosticCode.PAYLOAD_DEFAULT,
            pause.span(),
            "the field '%s' in the payload of '%s' cannot have a default"
                .formatted(field.name(), pause.id()),
            "declare it as \"%s?\", and read it with ?? and the default".formatted(field.name()));
      }
      checkNoDefaults(pause, fields(field.type()));
    }
  }

  private static List<Schema.Field> fields(Schema.Type type) {
    return switch (type) {
      case Schema.Type.ObjectType object -> object.fields();
      case Schema.Type.ListType list -> fields(list.element());
      case Schema.Type.MapType map -> fields(map.value());
      case Schema.Type.Scalar _, Schema.Type.Enumeration _ -> List.of();
    };
  }
}
