package io.distric.dsl.check.declaration;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Finds subjects of schemas that a stored message cannot have as one text or number. */
public record SubjectChecker(Schema schema, Expr.Path subject, ItemDiagnostics diagnostics) {

  public static void check(Model model, Function<Schema, ItemDiagnostics> diagnostics) {
    for (Schema schema : model.schemas()) {
      schema
          .subject()
          .ifPresent(
              it -> new SubjectChecker(schema, it, diagnostics.apply(schema)).check(model.rules()));
    }
  }

  private void check(List<Rule> rules) {
    List<Expr.Segment> field = subject.field();
    Optional<Schema.Type> type = FieldPaths.type(schema.fields(), field);
    if (field.isEmpty()
        || !field.stream().allMatch(Expr.Segment.Name.class::isInstance)
        || type.filter(SubjectChecker::hasParts).isPresent()) {
      diagnostics.error(
          DiagnosticCode.SUBJECT_NOT_FOUND,
          subject.span(),
          named() + " must be one text or number outside of lists",
          "name a field such as customer or customer.id");
      return;
    }
    if (type.isEmpty() && !isOpen(field) && changer(rules, Effect.SetField.class).isEmpty()) {
      warn("is not among its fields", "correct the name, or declare the field");
    }
    changer(rules, Effect.RemoveField.class)
        .ifPresent(
            rule ->
                warn(
                    "is removed by rule '%s', so an erasure does not find these messages"
                        .formatted(rule.id()),
                    "name a field that is stored, such as a customer number"));
  }

  private static boolean hasParts(Schema.Type type) {
    return !(type instanceof Schema.Type.Scalar || type instanceof Schema.Type.Enumeration);
  }

  /** Returns whether the schema leaves the fields at this place undeclared. */
  private boolean isOpen(List<Expr.Segment> field) {
    return schema.fields().isEmpty()
        || IntStream.range(1, field.size())
            .mapToObj(length -> FieldPaths.type(schema.fields(), field.subList(0, length)))
            .anyMatch(type -> type.equals(Optional.of(Schema.Type.Scalar.ANY)));
  }

  private Optional<Rule> changer(List<Rule> rules, Class<? extends Effect> kind) {
    return rules.stream()
        .filter(rule -> rule.enabled() && !rule.shadow())
        .filter(rule -> rule.on().stream().allMatch(schema.name()::equals))
        .filter(rule -> rule.effects().stream().filter(kind::isInstance).anyMatch(this::changes))
        .findFirst();
  }

  private boolean changes(Effect effect) {
    return (effect instanceof Effect.SetField set && contains(set.path()))
        || (effect instanceof Effect.RemoveField remove && contains(remove.path()));
  }

  private boolean contains(Expr.Path path) {
    return Collections.indexOfSubList(subject.field(), path.field()) == 0;
  }

  private void warn(String fault, String hint) {
    diagnostics.doubt(
        DiagnosticCode.SUBJECT_NOT_FOUND, subject.span(), named() + " " + fault, hint);
  }

  private String named() {
    return "the subject '%s' of schema '%s'"
        .formatted(ExpressionPrinter.path(subject), schema.name());
  }
}
