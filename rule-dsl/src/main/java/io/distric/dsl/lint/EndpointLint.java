package io.distric.dsl.lint;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds endpoints whose secrets protect nothing, because no rule asks for them. */
final class EndpointLint {

  private EndpointLint() {}

  static void check(Model model, Findings findings) {
    List<Expr.Call> calls = model.endpoints().isEmpty() ? List.of() : calls(model);
    Set<String> tested = arguments("from_endpoint", calls);
    Set<String> roles = arguments("from_role", calls);
    for (Configured endpoint : model.endpoints()) {
      if (!model.rules().isEmpty()
          && !endpoint.comments().intends(DiagnosticCode.ENDPOINT_UNTESTED.code())
          && !tested.contains(endpoint.name())
          && Collections.disjoint(roles, EndpointSettings.roles(endpoint))) {
        findings.add(
            DeclarationKind.ENDPOINT,
            endpoint.name(),
            DiagnosticCode.ENDPOINT_UNTESTED,
            Severity.WARNING,
            endpoint.span(),
            "no rule distinguishes the messages of endpoint '%s' from those of other clients"
                .formatted(endpoint.name()),
            DiagnosticCode.ENDPOINT_UNTESTED.unlessIntended(
                "add from_endpoint(\"%s\") to the conditions of its rules"
                    .formatted(endpoint.name())));
      }
    }
  }

  private static List<Expr.Call> calls(Model model) {
    List<Expr> all = new ArrayList<>();
    model.rules().forEach(rule -> all.addAll(Calls.in(rule)));
    model.macros().forEach(macro -> all.add(macro.body()));
    model.schemas().forEach(schema -> schema.match().ifPresent(all::add));
    model
        .decisionsAndModels()
        .forEach(decision -> all.addAll(new DecisionCall(decision).arguments()));
    // A window protects nothing unless something reads it.
    Set<String> read =
        Stream.concat(
                model.rules().stream().flatMap(rule -> ReadPaths.of(rule).stream()),
                all.stream().flatMap(expr -> ReadPaths.of(expr).stream()))
            .map(Expr.Path::head)
            .collect(Collectors.toSet());
    model.windows().stream()
        .filter(window -> read.contains(window.name()))
        .forEach(window -> window.settings().forEach(it -> all.add(it.value())));
    return all.stream().flatMap(expr -> Calls.in(expr).stream()).toList();
  }

  private static Set<String> arguments(String function, List<Expr.Call> calls) {
    return calls.stream()
        .flatMap(call -> EndpointSettings.argument(function, call).stream())
        .collect(Collectors.toSet());
  }
}
