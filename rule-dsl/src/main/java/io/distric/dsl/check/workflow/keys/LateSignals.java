package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds answers and kept signals that the next instance with the same business key can take.
 * Confined to one thread.
 */
public final class LateSignals {

  private static final List<String> REUSING = List.of("wait", "replace");

  private final List<Rule> rules;
  private final Function<String, Optional<Workflow>> workflows;
  private final Function<Workflow, Stream<Step.Wait>> waits;
  private final Map<String, Boolean> reusing = new HashMap<>();

  /**
   * Prepares the check for a model.
   *
   * @param workflows finds a workflow as it was written
   * @param waits returns the waits of a workflow and of its children
   */
  public LateSignals(
      List<Rule> rules,
      Function<String, Optional<Workflow>> workflows,
      Function<Workflow, Stream<Step.Wait>> waits) {
    this.rules = rules;
    this.workflows = workflows;
    this.waits = waits;
  }

  /** Checks the signals of a rule. One with {@code start} is meant for any instance of its key. */
  public List<KeyFault> of(Rule rule) {
    return rule.effects().stream()
        .flatMap(it -> it instanceof Effect.Signal signal ? check(signal).stream() : Stream.empty())
        .map(it -> it.in("rule", rule.id()))
        .toList();
  }

  private Optional<KeyFault> check(Effect.Signal signal) {
    Workflow receiver = workflows.apply(signal.workflow()).orElse(null);
    if (receiver == null || signal.key().isEmpty() || receiver.keyOptions().once().isPresent()) {
      return Optional.empty();
    }
    boolean isKept = signal.keep().isPresent() || signal.computedKeep().isPresent();
    return waits
        .apply(receiver)
        .filter(it -> it.signals().contains(signal.name()) && it.answer().where().isEmpty())
        .filter(it -> isApproval(it, receiver) || (isKept && checksKeep(receiver)))
        .filter(it -> receiver.isOrdered() || !refusesRules(it, receiver))
        .findFirst()
        .map(wait -> fault(signal, receiver, wait));
  }

  /** Files of earlier releases also give roles to the waits for events, such as a payment. */
  private static boolean isApproval(Step.Wait wait, Workflow receiver) {
    return receiver.isOrdered() ? wait.answer().isApproval() : wait.answer().approval().isPresent();
  }

  /** An approval in a loop takes no answer of a rule at all, which has a warning of its own. */
  private static boolean refusesRules(Step.Wait wait, Workflow receiver) {
    return wait.answer().approval().isPresent()
        && receiver.allSteps().stream()
            .filter(it -> it instanceof Step.Foreach || it instanceof Step.Repeat)
            .anyMatch(loop -> Step.all(List.of(loop)).contains(wait));
  }

  /** The graph form has many ways to run once for a key, so only the opposite is certain. */
  private boolean checksKeep(Workflow receiver) {
    return receiver.isOrdered()
        || reusing.computeIfAbsent(receiver.id(), _ -> reusesKeys(receiver));
  }

  private boolean reusesKeys(Workflow workflow) {
    return workflow.keyOptions().onRunning().filter(REUSING::contains).isPresent()
        || rules.stream()
            .flatMap(rule -> rule.effects().stream())
            .anyMatch(
                it ->
                    it instanceof Effect.Run run
                        && run.workflow().equals(workflow.id())
                        && run.options().find(StartOptions.ON_RUNNING).orElse(null)
                            instanceof Expr.Literal(Value.Text(String word), _)
                        && REUSING.contains(word));
  }

  private static KeyFault fault(Effect.Signal signal, Workflow receiver, Step.Wait wait) {
    return new KeyFault(
        receiver.isOrdered() ? DiagnosticCode.SIGNAL_BY_REUSED_KEY : DiagnosticCode.LATE_ANSWER,
        signal.span(),
        "'%s' in workflow '%s' can take %s that was meant for an earlier instance with the same key"
            .formatted(
                wait.id(),
                receiver.id(),
                isApproval(wait, receiver) ? "an answer" : "a kept signal"),
        (isApproval(wait, receiver) ? "" : "remove keep, or ")
            + "send the id of the request and compare it, as in where: "
            + wait.id()
            + ".result.request == input.request. If a key must never run again, give it with {"
            + " once: 30d }");
  }
}
