package io.distric.access;

import io.distric.access.Proposal.Decision;
import io.distric.access.Proposal.Status;
import io.distric.api.Problem;
import io.distric.cause.ReleasedTexts;
import org.jspecify.annotations.Nullable;

/**
 * Applies the steps of reviews to the replicated state, with a record in the audit log for each.
 * Confined to the thread that applies the log.
 */
public final class Reviews {

  /** Author of records about expired proposals. */
  private static final String CLUSTER = "cluster";

  private AccessState state;

  public Reviews(AccessState state) {
    this.state = state;
  }

  /** Returns the state after all steps. */
  public AccessState state() {
    return state;
  }

  /** Closes the proposals that have expired. */
  public void expire(long now) {
    for (Proposal proposal : state.approvals().proposals()) {
      if (proposal.isOpen() && proposal.status(now) == Status.EXPIRED) {
        close(proposal, new Decision(Status.EXPIRED, CLUSTER, now, ""), "");
      }
    }
  }

  /**
   * Applies a step.
   *
   * @param content the proposed change; empty for other steps
   * @return why the step was refused; null if it was applied
   */
  public @Nullable Problem apply(
      ReviewStep step, long when, String who, String from, byte[] content) {
    return switch (step) {
      case ReviewStep.Require _ -> {
        if (!state.approvals().required()) {
          String what = ReleasedTexts.REQUIRE_APPROVAL + "of catalog changes by a second person";
          state = state.recorded(when, who, what, from);
          state = state.with(state.approvals().withRequired(true));
        }
        yield null;
      }
      case ReviewStep.Propose propose -> propose(propose, when, who, from, content);
      case ReviewStep.Decide decide ->
          decide(
              decide.proposal(), new Decision(decide.status(), who, when, decide.comment()), from);
    };
  }

  private @Nullable Problem propose(
      ReviewStep.Propose step, long when, String who, String from, byte[] content) {
    if (state.approvals().same(who, step.kind(), content).isPresent()) {
      return null;
    }
    if (step.replace()) {
      Decision replaced = new Decision(Status.REPLACED, who, when, "");
      state.approvals().openBy(who).forEach(proposal -> close(proposal, replaced, from));
    }
    Problem refusal = state.approvals().refusal(content);
    if (refusal == null) {
      state = state.with(state.approvals().with(who, from, when, step, content));
      String what =
          ReleasedTexts.PROPOSE + "%d: %s".formatted(state.approvals().last(), step.what());
      state = state.recorded(when, who, what, from);
    }
    return refusal;
  }

  private @Nullable Problem decide(long id, Decision decision, String from) {
    Approvals approvals = state.approvals();
    Problem refusal = approvals.refusal(id, decision.status(), decision.who(), decision.when());
    if (refusal == null) {
      Proposal proposal = approvals.find(id).orElseThrow();
      close(proposal, decision, from);
      if (proposal.kind() == Proposal.Kind.END_OF_APPROVAL
          && decision.status() == Status.APPROVED) {
        state = state.with(state.approvals().withRequired(false));
      }
    }
    return refusal;
  }

  private void close(Proposal proposal, Decision decision, String from) {
    String comment = decision.comment().isEmpty() ? "" : " (" + decision.comment() + ")";
    String what =
        ReleasedTexts.PROPOSAL
            + "%d by '%s' %s: %s%s"
                .formatted(
                    proposal.id(),
                    proposal.who(),
                    decision.status().verb(),
                    proposal.what(),
                    comment);
    state = state.recorded(decision.when(), decision.who(), what, from);
    state = state.with(state.approvals().decided(proposal.id(), decision));
  }
}
