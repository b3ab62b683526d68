package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.check.workflow.WorkflowCalls;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds workflows that lie behind an approval or a test of the sender, but that any client can
 * start or signal directly. Used once, for a model whose macros are expanded.
 */
public final class GuardLint {

  private static final List<String> SENDER_TESTS = List.of("from_endpoint", "from_role");

  private final Model model;
  private final Findings findings;
  private final Map<String, Workflow> workflows = new LinkedHashMap<>();

  /** For each workflow: the guard on a way to start it. */
  private final Map<String, String> startGuards = new HashMap<>();

  /** For each workflow: the guard on a rule that signals a wait without roles. */
  private final Map<String, String> signalGuards = new HashMap<>();

  public GuardLint(Model model, Findings findings) {
    this.model = model;
    this.findings = findings;
    model.workflows().forEach(workflow -> workflows.put(workflow.id(), workflow));
  }

  public void check() {
    model.rules().forEach(rule -> senderTest(rule).ifPresent(test -> addEffects(rule, test)));
    workflows.values().forEach(this::addChildrenAfterApprovals);
    addChildrenOfGuardedWorkflows();
    workflows.values().forEach(this::report);
  }

  private Optional<String> senderTest(Rule rule) {
    Stream<Expr> match =
        model.schemas().stream()
            .filter(schema -> rule.on().filter(schema.name()::equals).isPresent())
            .flatMap(schema -> schema.match().stream());
    return Stream.concat(Calls.in(rule).stream(), match.flatMap(expr -> Calls.in(expr).stream()))
        .map(Expr.Call::function)
        .filter(SENDER_TESTS::contains)
        .findFirst();
  }

  private void addEffects(Rule rule, String test) {
    String guard = "%s() in rule '%s'".formatted(test, rule.id());
    for (Effect effect : Effect.parts(rule.effects())) {
      if (effect instanceof Effect.Run run) {
        startGuards.putIfAbsent(run.workflow(), guard);
      } else if (effect instanceof Effect.Signal signal && !hasRoles(signal)) {
        signalGuards.putIfAbsent(signal.workflow(), guard);
      }
    }
  }

  /** Returns whether the roles of the waits for a signal already keep other senders out. */
  private boolean hasRoles(Effect.Signal signal) {
    List<Step.Wait> waits =
        steps(signal.workflow(), Step.Wait.class)
            .filter(wait -> wait.signals().contains(signal.name()))
            .toList();
    return !waits.isEmpty() && waits.stream().noneMatch(wait -> wait.answer().roles().isEmpty());
  }

  private void addChildrenAfterApprovals(Workflow workflow) {
    List<Step> starts =
        workflow.allSteps().stream().filter(it -> WorkflowCalls.startedBy(it).isPresent()).toList();
    if (starts.isEmpty()
        || steps(workflow.id(), Step.Wait.class).noneMatch(it -> it.answer().isApproval())) {
      return;
    }
    Flow flow = new Flow(workflow);
    for (Step start : starts) {
      String started = WorkflowCalls.startedBy(start).orElseThrow();
      flow.approvalBefore(start.id())
          .map(id -> "the approval '%s' of workflow '%s'".formatted(id, workflow.id()))
          .ifPresent(guard -> startGuards.putIfAbsent(started, guard));
    }
  }

  private void addChildrenOfGuardedWorkflows() {
    ArrayDeque<String> open = new ArrayDeque<>(new TreeSet<>(startGuards.keySet()));
    while (!open.isEmpty()) {
      String parent = open.remove();
      for (String child :
          steps(parent, Step.class).flatMap(it -> WorkflowCalls.startedBy(it).stream()).toList()) {
        if (startGuards.putIfAbsent(child, startGuards.get(parent)) == null) {
          open.add(child);
        }
      }
    }
  }

  private <T extends Step> Stream<T> steps(String workflow, Class<T> type) {
    Workflow found = workflows.get(workflow);
    return found == null
        ? Stream.empty()
        : found.allSteps().stream().filter(type::isInstance).map(type::cast);
  }

  private void report(Workflow workflow) {
    String start = startGuards.get(workflow.id());
    if (start != null && workflow.allow().start().isEmpty()) {
      warn(
          workflow, "start", start, "add allow { start: [] }, or name the roles that may start it");
    }
    String signal = signalGuards.get(workflow.id());
    if (signal != null && workflow.allow().signal().isEmpty()) {
      warn(
          workflow,
          "signal",
          signal,
          "name the roles of the senders, as in allow { signal: [\"billing\"] }");
    }
  }

  private void warn(Workflow workflow, String action, String guard, String hint) {
    findings.add(
        DeclarationKind.WORKFLOW,
        workflow.id(),
        DiagnosticCode.WORKFLOW_UNGUARDED,
        Severity.WARNING,
        workflow.span(),
        "any client can %s workflow '%s' directly, and so bypass %s"
            .formatted(action, workflow.id(), guard),
        hint);
  }
}
