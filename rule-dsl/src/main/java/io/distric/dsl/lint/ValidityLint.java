package io.distric.dsl.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.value.Builtin;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recommends a rule with {@code is_valid()} for each schema whose fields decide about matches.
 * Without such a rule, nobody notices a message that avoids a limit because its amount is a text.
 *
 * @param model model without macros
 */
record ValidityLint(Model model, Findings findings) {

  void check() {
    List<Rule> tests = model.rules().stream().filter(ValidityLint::testsValidity).toList();
    for (Schema schema : model.schemas()) {
      if (schema.isMessage() || tests.stream().anyMatch(rule -> concerns(rule, schema))) {
        continue;
      }
      Optional<String> field = comparedField(schema);
      if (field.isPresent()) {
        findings.add(
            DeclarationKind.SCHEMA,
            schema.name(),
            DiagnosticCode.VALIDITY_UNTESTED,
            Severity.WARNING,
            schema.span(),
            ("rules compare field '%s' of schema '%s', but none of them finds messages in which it"
                    + " is missing or has another type")
                .formatted(field.get(), schema.name()),
            "add a rule with 'on %s' and 'when not is_valid()'".formatted(schema.name()));
      }
    }
  }

  private static boolean concerns(Rule rule, Schema schema) {
    return rule.enabled() && (rule.on().isEmpty() || rule.on().get().equals(schema.name()));
  }

  /** Returns a declared field that the condition of a rule reads. */
  private Optional<String> comparedField(Schema schema) {
    Set<String> typed =
        schema.fields().stream()
            .filter(field -> field.type() != Schema.Type.Scalar.ANY)
            .map(Schema.Field::name)
            .collect(Collectors.toSet());
    return model.rules().stream()
        .filter(rule -> concerns(rule, schema))
        .flatMap(ValidityLint::conditions)
        .flatMap(condition -> ReadPaths.of(condition).stream())
        .map(Expr.Path::head)
        .filter(typed::contains)
        .findFirst();
  }

  private static boolean testsValidity(Rule rule) {
    return conditions(rule)
        .flatMap(condition -> Calls.in(condition).stream())
        .anyMatch(call -> Builtin.named(call.function()).equals(Optional.of(Builtin.IS_VALID)));
  }

  private static Stream<Expr> conditions(Rule rule) {
    return Stream.of(
            rule.lets().stream().map(Expr.Entry::value),
            rule.when().stream(),
            rule.excepts().stream().map(Rule.Except::when))
        .flatMap(expressions -> expressions);
  }
}
