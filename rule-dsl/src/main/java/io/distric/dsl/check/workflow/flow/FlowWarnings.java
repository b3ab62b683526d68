package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Set;

/** Finds the slips in the flow of the workflows of a model without errors. Not thread-safe. */
public final class FlowWarnings {

  /** The linter reports these codes in both forms of workflows. */
  private static final Set<DiagnosticCode> OF_LINTER =
      Set.of(DiagnosticCode.APPROVAL_OPTIONAL, DiagnosticCode.APPROVAL_IDLE);

  private final WorkflowConstants constants;
  private final Surroundings surroundings;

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
    new PlannedEnds(flow, surroundings, slips).find();
    new StartSlips(flow, reads, surroundings, slips).find();
    new RoundSlips(flow, slips).find();
    new BalanceSlips(flow, slips).find();
    new AnswerSlips(flow, surroundings, slips).find();
    return slips.list();
  }
}
