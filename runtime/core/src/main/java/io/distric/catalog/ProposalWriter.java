package io.distric.catalog;

import io.distric.access.Approvals;
import io.distric.access.Client;
import io.distric.access.Proposal;
import io.distric.access.Proposal.Kind;
import io.distric.access.Proposal.Status;
import io.distric.access.ReviewStep;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.CatalogOutcome.Waiting;
import io.distric.catalog.change.ChangePlan;
import io.distric.catalog.change.ProposedEdits;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.Blob;
import io.distric.catalog.log.CatalogApplied;
import io.distric.catalog.log.CatalogEntry;
import io.distric.catalog.log.CatalogEntry.Activate;
import io.distric.catalog.log.CatalogEntry.ActivateApproved;
import io.distric.catalog.log.CatalogEntry.Review;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.log.CatalogProposer;
import io.distric.config.CatalogConfig;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which catalog changes need the approval of a second person, and stores them as proposals.
 * Confined to the catalog's write thread.
 */
final class ProposalWriter {

  private final CatalogMachine machine;
  private final CatalogProposer proposer;
  private final CatalogConfig config;
  private final InstantSource clock;

  ProposalWriter(
      CatalogMachine machine, CatalogProposer proposer, CatalogConfig config, InstantSource clock) {
    this.machine = machine;
    this.proposer = proposer;
    this.config = config;
    this.clock = clock;
  }

  /** Returns the proposals as this node knows them. */
  Approvals approvals() {
    return machine.access().approvals();
  }

  /**
   * Refuses the approval of a proposal by a client that cannot approve it, and an emergency change
   * by an unknown author.
   */
  void check(Approvals approvals, CatalogChange change, Author author) throws RefusedException {
    if (change instanceof CatalogChange.Approve approve) {
      refuse(approvals.refusalOfApproval(approve.proposal(), author.who(), clock.millis()));
    }
    if (change instanceof CatalogChange.Emergency
        && approvals.required()
        && author.who().equals(Client.ANONYMOUS)) {
      throw new RefusedException(
          ProblemCode.SECOND_PERSON,
          "this node runs with --insecure (http.insecure), so the author of the change is unknown;"
              + " send the change to a node without this setting");
    }
  }

  private static void refuse(@Nullable Problem problem) throws RefusedException {
    if (problem != null) {
      throw new RefusedException(problem);
    }
  }

  /** Returns whether a change has to wait for approval. */
  boolean mustWait(CatalogChange change, ChangePlan plan) {
    return approvals().required()
        && !plan.edits().isEmpty()
        && !(change instanceof CatalogChange.Approve)
        && !(change instanceof CatalogChange.Emergency);
  }

  /**
   * Returns the log entry that activates a change. It contains the number of the approved proposal,
   * or 0 for an emergency change that would otherwise need approval.
   */
  CatalogEntry entry(CatalogChange change, Activate activate) {
    if (change instanceof CatalogChange.Approve approve) {
      return new ActivateApproved(activate, approve.proposal(), approve.comment());
    }
    return change instanceof CatalogChange.Emergency emergency && approvals().required()
        ? new ActivateApproved(activate, 0, emergency.reason())
        : activate;
  }

  /** Describes a change for its audit record. */
  static String what(Approvals approvals, CatalogChange change, ChangePlan plan, Author author) {
    String commented = described(change, plan) + note(author.comment());
    return switch (change) {
      case CatalogChange.Approve approve -> {
        Proposal proposal = approvals.find(approve.proposal()).orElseThrow();
        yield "approve proposal %d by '%s': %s%s"
            .formatted(proposal.id(), proposal.who(), proposal.what(), note(approve.comment()));
      }
      case CatalogChange.Adopt _ -> "adopt today's meaning: " + commented;
      case CatalogChange.Emergency emergency ->
          "emergency: " + described(emergency.change(), plan) + note(emergency.reason());
      case CatalogChange.Put _, CatalogChange.Delete _, CatalogChange.Bundle _ -> commented;
      case CatalogChange.Folder _, CatalogChange.Reversal _, CatalogChange.Upgrade _ -> commented;
    };
  }

  private static String described(CatalogChange change, ChangePlan plan) {
    if (change instanceof CatalogChange.Rollback rollback) {
      return "rollback to version %d: %s".formatted(rollback.to(), plan.what());
    }
    if (change instanceof CatalogChange.RollbackItems rollback) {
      return "rollback of items to version %d: %s".formatted(rollback.to(), plan.what());
    }
    return plan.what();
  }

  private static String note(String comment) {
    return comment.isEmpty() ? "" : " (" + comment + ")";
  }

  /** Stores a change as a proposal. Returns null if approval was switched off meanwhile. */
  @Nullable CatalogOutcome propose(
      CatalogChange change, ChangePlan plan, CatalogItems base, Done outcome, Author author)
      throws RefusedException, InterruptedException {
    byte[] content = ProposedEdits.of(plan, base).encode();
    if (content.length > Approvals.CONTENT_BYTES_MAX) {
      throw new RefusedException(
          ProblemCode.PROPOSAL_TOO_LARGE,
          "the change has %d bytes after compression, but a proposal can have at most %d; split it"
              .formatted(content.length, Approvals.CONTENT_BYTES_MAX));
    }
    List<Blob> parts = parts(content);
    boolean rollback =
        change instanceof CatalogChange.Rollback || change instanceof CatalogChange.RollbackItems;
    Kind kind = rollback ? Kind.ROLLBACK : Kind.EDIT;
    boolean replace = change instanceof CatalogChange.Folder;
    // The text of a watched folder is in its files.
    boolean kept = !replace;
    ReviewStep step =
        new ReviewStep.Propose(
            kind,
            outcome.catalogVersion(),
            what(approvals(), change, plan, author),
            parts.stream().map(Blob::hash).toList(),
            replace,
            kept);
    CatalogApplied applied = proposer.propose(parts, review(author, step));
    if (applied instanceof CatalogApplied.Declined declined) {
      throw new RefusedException(declined.problem());
    }
    // Empty if changes do not need approval: the log then ignores the proposal.
    return approvals()
        .same(author.who(), kind, content)
        .<CatalogOutcome>map(proposal -> new Waiting(proposal, outcome))
        .orElse(null);
  }

  private List<Blob> parts(byte[] content) {
    List<Blob> parts = new ArrayList<>();
    for (int i = 0; i < content.length; i += config.blobBytes()) {
      parts.add(
          new Blob(
              Arrays.copyOfRange(content, i, Math.min(content.length, i + config.blobBytes()))));
    }
    return parts;
  }

  private Review review(Author author, ReviewStep step) {
    return new Review(clock.millis(), author.who(), author.from(), step);
  }

  /**
   * Withdraws the open proposals of a watched folder. Called when its files are equal to the
   * catalog, so that nothing is left to approve.
   */
  void withdraw(CatalogChange change, Author author) throws InterruptedException {
    if (change instanceof CatalogChange.Folder) {
      for (Proposal proposal : approvals().openBy(author.who())) {
        proposer.propose(
            review(author, new ReviewStep.Decide(proposal.id(), Status.WITHDRAWN, "")));
      }
    }
  }

  /**
   * Switches approval off if the change approves a proposal to do so. Returns empty for all other
   * changes.
   */
  Optional<Done> endApproval(
      Approvals approvals, CatalogChange change, Author author, Done unchanged)
      throws RefusedException, InterruptedException {
    if (!(change instanceof CatalogChange.Approve approve)
        || approvals.find(approve.proposal()).orElseThrow().kind() != Kind.END_OF_APPROVAL) {
      return Optional.empty();
    }
    ReviewStep step = new ReviewStep.Decide(approve.proposal(), Status.APPROVED, approve.comment());
    if (!unchanged.dryRun()
        && proposer.propose(review(author, step)) instanceof CatalogApplied.Declined declined) {
      throw new RefusedException(declined.problem());
    }
    return Optional.of(unchanged);
  }
}
