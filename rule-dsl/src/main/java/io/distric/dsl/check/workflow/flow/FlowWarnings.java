package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds the slips in the flow of the workflows of a model without errors. Not thread-safe. */
public final class FlowWarnings {

  /** The linter reports these codes in both forms of workflows. */
  private static final Set<DiagnosticCode> OF_LINTER =
      Set.of(DiagnosticCode.APPROVAL_OPTIONAL, DiagnosticCode.APPROVAL_IDLE);

  private final WorkflowConstants constants;
  private final Surroundings surroundings;
  private final List<Workflow> workflows;
  private final Map<String, Optional<String>> keptByChild = new HashMap<>();

  /** A probable mistake. The hint says how to correct it, and how to mark it as intended. */
  public record Warning(DiagnosticCode code, Span span, String message, String hint) {

    /** Returns whether the linter reports it, and not the checker. */
    public boolean isOfLinter(Workflow workflow) {
      return OF_LINTER.contains(code)
          || (code == DiagnosticCode.ANSWER_UNREAD && !workflow.isOrdered());
    }
  }

  public FlowWarnings(Model model) {
    this.constants = new WorkflowConstants(model);
    this.surroundings = new Surroundings(model);
    this.workflows = model.workflows();
  }

  /** Returns the warnings about a workflow of the model, in the order of its lines. */
  public List<Warning> of(Workflow workflow) {
    Flow flow = new Flow(constants.bind(workflow));
    Slips slips = new Slips(workflow);
    Reads reads = new Reads(flow);
    Set<FlowStep> early = new OrderSlips(flow, reads, surroundings, slips).find();
    new OutcomeSlips(flow, reads, surroundings, slips).find(early);
    new DeadSteps(flow, slips).find();
    new EffectSlips(flow, surroundings, slips).find();
    LastingEffects lasting = new LastingEffects(flow, surroundings);
    lasting.find(slips);
    Function<String, Optional<String>> keptIn = id -> keptByChild.computeIfAbsent(id, this::keptIn);
    lasting.findInChildren(slips, keptIn);
    lasting.findInLoops(slips, reads, keptIn);
    new StartSlips(flow, reads, surroundings, slips).find();
    new RoundSlips(flow, slips).find();
    new BalanceSlips(flow, slips).find();
    new AnswerSlips(flow, surroundings, slips).find();
    return slips.list();
  }

  private Optional<String> keptIn(String child) {
    return workflows.stream()
        .filter(it -> it.id().equals(child) && Flow.undoesOnFailure(it))
        .findFirst()
        .flatMap(
            it -> new LastingEffects(new Flow(constants.bind(it)), surroundings).keptUnreported());
  }
}
