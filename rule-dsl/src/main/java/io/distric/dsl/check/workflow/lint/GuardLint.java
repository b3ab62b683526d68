package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the signals of rules with the guards of their waits. Used once, for a model whose macros
 * are expanded.
 */
public final class GuardLint {

  private final Model model;
  private final Findings findings;
  private final SenderTests tests;
  private final Map<String, Workflow> workflows = new HashMap<>();
  private final Map<String, List<Step.Wait>> waits = new HashMap<>();

  /** The pairs of a workflow and an endpoint whose messages start it. */
  private final Set<List<String>> starters = new HashSet<>();

  private final Set<String> unguarded = new HashSet<>();

  public GuardLint(Model model, Findings findings) {
    this.model = model;
    this.findings = findings;
    this.tests = new SenderTests(model);
    model.workflows().forEach(workflow -> workflows.put(workflow.id(), workflow));
  }

  public void check() {
    for (Rule rule : model.rules()) {
      for (Effect effect : Effect.parts(rule.effects())) {
        if (effect instanceof Effect.Run run) {
          endpoints(rule).forEach(it -> starters.add(List.of(run.workflow(), it.name())));
        }
      }
    }
    for (Rule rule : model.rules()) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Signal signal) {
          check(rule, signal);
        }
      }
    }
  }

  private void check(Rule rule, Effect.Signal signal) {
    List<Step.Wait> named =
        waits
            .computeIfAbsent(signal.workflow(), id -> WorkflowCalls.waits(id, this::find).toList())
            .stream()
            .filter(wait -> wait.signals().contains(signal.name()))
            .toList();
    if (named.stream().anyMatch(wait -> wait.answer().roles().isEmpty())) {
      find(signal.workflow()).ifPresent(workflow -> checkDirectSignals(rule, workflow));
    }
    if (named.isEmpty() || !named.stream().allMatch(wait -> wait.answer().isApproval())) {
      return;
    }
    String approval = named.getFirst().id();
    if (signal.keep().isPresent() || signal.computedKeep().isPresent()) {
      findings.add(
          rule,
          DiagnosticCode.ANSWER_KEPT,
          signal.span(),
          "rule '%s' keeps the signal '%s', but the approval '%s' takes no early answer"
              .formatted(rule.id(), signal.name(), approval),
          "remove 'keep'. If the signal is an event, move the roles of the wait to allow.signal");
    }
    if (named.stream().noneMatch(it -> it.answer().admitsStarter() || it.answer().separate())) {
      checkStarter(rule, signal, approval);
    }
  }

  private void checkDirectSignals(Rule rule, Workflow workflow) {
    Optional<String> guard = tests.guard(rule).filter(_ -> workflow.allow().signal().isEmpty());
    if (guard.isEmpty() || !unguarded.add(workflow.id())) {
      return;
    }
    String remedy =
        tests
            .of(rule)
            .flatMap(it -> EndpointSettings.argument("from_role", it).stream())
            .findFirst()
            .or(
                () ->
                    endpoints(rule).flatMap(it -> EndpointSettings.roles(it).stream()).findFirst())
            .map(role -> FixHint.CLAUSE.of("allow { signal: [\"%s\"] }".formatted(role)))
            .orElse(
                "give the endpoint roles [\"hook\"], and the workflow allow { signal: [\"hook\"]"
                    + " }");
    findings.add(
        DeclarationKind.WORKFLOW,
        workflow.id(),
        DiagnosticCode.WORKFLOW_UNGUARDED,
        Severity.WARNING,
        workflow.span(),
        "any client can signal workflow '%s' directly, and so bypass %s"
            .formatted(workflow.id(), guard.get()),
        remedy + ". Name the roles of all senders; \"client\" admits each client");
  }

  private void checkStarter(Rule rule, Effect.Signal signal, String approval) {
    List<Configured> senders = endpoints(rule).toList();
    if (!senders.isEmpty()
        && !rule.comments().intends(DiagnosticCode.STARTER_ANSWERS.code())
        && senders.stream()
            .allMatch(it -> starters.contains(List.of(signal.workflow(), it.name())))) {
      findings.add(
          rule,
          DiagnosticCode.STARTER_ANSWERS,
          signal.span(),
          "endpoint '%s' starts workflow '%s', so the approval '%s' refuses its answer"
              .formatted(senders.getFirst().name(), signal.workflow(), approval),
          DiagnosticCode.STARTER_ANSWERS.unlessIntended("add separate: false to the approval"));
    }
  }

  /** Returns the endpoints that pass a test of a rule. */
  private Stream<Configured> endpoints(Rule rule) {
    return model.endpoints().stream()
        .filter(endpoint -> tests.of(rule).anyMatch(test -> passes(endpoint, test)));
  }

  private static boolean passes(Configured endpoint, Expr.Call test) {
    return EndpointSettings.argument("from_endpoint", test).equals(Optional.of(endpoint.name()))
        || EndpointSettings.argument("from_role", test)
            .filter(EndpointSettings.roles(endpoint)::contains)
            .isPresent();
  }

  private Optional<Workflow> find(String id) {
    return Optional.ofNullable(workflows.get(id));
  }
}
