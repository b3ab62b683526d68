package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds answers and kept signals that the next instance with the same business key can take. */
public final class LateSignals {

  private final Function<String, Optional<Workflow>> workflows;
  private final Function<Workflow, Stream<Step.Wait>> waits;

  /**
   * Prepares the check for a model.
   *
   * @param workflows finds a workflow as it was written
   * @param waits returns the waits of a workflow and of its children
   */
  public LateSignals(
      Function<String, Optional<Workflow>> workflows, Function<Workflow, Stream<Step.Wait>> waits) {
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
        .filter(it -> it.answer().isApproval() || isKept)
        .findFirst()
        .map(wait -> fault(signal, receiver, wait));
  }

  private static KeyFault fault(Effect.Signal signal, Workflow receiver, Step.Wait wait) {
    return new KeyFault(
        DiagnosticCode.SIGNAL_BY_REUSED_KEY,
        signal.span(),
        "'%s' in workflow '%s' can take %s that was meant for an earlier instance with the same key"
            .formatted(
                wait.id(),
                receiver.id(),
                wait.answer().isApproval() ? "an answer" : "a kept signal"),
        (wait.answer().isApproval() ? "" : "remove keep, or ")
            + "send the id of the request and compare it, as in where: "
            + wait.id()
            + ".result.request == input.request. If a key must never run again, give it with {"
            + " once: 30d }",
        weight(receiver, wait));
  }

  /** The engine refuses such an answer, but it delivers a kept signal. */
  private static KeyFault.Weight weight(Workflow receiver, Step.Wait wait) {
    if (receiver.isOrdered()) {
      return KeyFault.Weight.ERROR;
    }
    return wait.answer().isApproval() ? KeyFault.Weight.MISTAKE : KeyFault.Weight.DOUBT;
  }
}
