package io.distric.workflow.decide.guards;

import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.state.steps.ApprovalHistory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@link Guards} decide about an operation.
 *
 * @param refusal why the sender may not do this; null if the sender may
 * @param approvals what the outermost instance has to remember after the operation
 * @param weakening what the audit log has to say about an allowed operation, or null
 * @param changes the changes behind answered approvals, or null
 */
public record Verdict(
    @Nullable String refusal,
    ApprovalHistory approvals,
    @Nullable Weakening weakening,
    @Nullable Changes changes) {
  Verdict(@Nullable String refusal, ApprovalHistory approvals) {
    this(refusal, approvals, null, null);
  }

  Verdict with(ApprovalHistory other) {
    return new Verdict(refusal, other, weakening, changes);
  }

  /** Returns the verdict of a further check of the same operation, with both weakenings. */
  public Verdict and(Verdict next) {
    if (weakening == null || next.refusal != null) {
      return next;
    }
    String more = next.weakening == null ? "" : "; " + next.weakening.what;
    return new Verdict(
        null, next.approvals, new Weakening(weakening.who, weakening.what + more), next.changes);
  }

  /** Says who has weakened or skipped which guards. */
  record Weakening(String who, String what) {}

  /** Says who has changed the parameters of which tasks, see {@link ApprovedValues}. */
  record Changes(String who, List<MoveEffect> tasks) {}
}
