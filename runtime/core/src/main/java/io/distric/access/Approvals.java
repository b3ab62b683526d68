package io.distric.access;

import io.distric.access.Proposal.Decision;
import io.distric.access.Proposal.Status;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Proposals for catalog changes, which a second person must approve. Immutable. The limits are
 * constants, because all replicas must behave the same.
 *
 * @param required whether all changes of the catalog need approval
 * @param last number of the newest proposal; 0 if there was none
 * @param proposals open proposals, and those with the latest decisions, in ascending order
 */
public record Approvals(boolean required, long last, List<Proposal> proposals) {

  /** Changes need no approval, and there was never a proposal. */
  public static final Approvals NONE = new Approvals(false, 0, List.of());

  /** Maximum size of a stored change in bytes. */
  public static final int CONTENT_BYTES_MAX = 8 << 20;

  /** Clients whose name does not identify a person. Anybody on the machine of a node can be one. */
  private static final Set<String> SHARED = Set.of(Client.WITH_NODE_KEY, Client.ANONYMOUS);

  private static final int OPEN_MAX = 100;
  private static final int OPEN_BYTES_MAX = 64 << 20;
  private static final int DECIDED_KEPT = 100;
  private static final int DECIDED_BYTES_MAX = 16 << 20;
  private static final long LIFETIME = Duration.ofDays(14).toMillis();

  public Approvals {
    proposals = List.copyOf(proposals);
  }

  public Optional<Proposal> find(long id) {
    return proposals.stream().filter(proposal -> proposal.id() == id).findFirst();
  }

  /** Returns the open proposals of an author. */
  public List<Proposal> openBy(String who) {
    return proposals.stream()
        .filter(Proposal::isOpen)
        .filter(p -> People.same(p.who(), who))
        .toList();
  }

  /** Returns why a client cannot decide about a proposal, or null if it can. */
  public @Nullable Problem refusal(long id, Status status, String who, long now) {
    Proposal proposal = find(id).orElse(null);
    if (proposal == null) {
      return ProblemCode.PROPOSAL_NOT_FOUND.problem(
          "there is no proposal %d; see distric proposal list".formatted(id));
    }
    if (proposal.status(now) == Status.EXPIRED) {
      return ProblemCode.PROPOSAL_CLOSED.problem(
          "proposal %d expired at %s; its author can send the change again"
              .formatted(id, Instant.ofEpochMilli(proposal.expiresAt())));
    }
    if (!proposal.isOpen()) {
      Decision decision = proposal.decision();
      return ProblemCode.PROPOSAL_CLOSED.problem(
          "proposal %d %s by '%s' at %s"
              .formatted(
                  id,
                  decision.status().verb(),
                  decision.who(),
                  Instant.ofEpochMilli(decision.when())));
    }
    return refusal(proposal, status, who);
  }

  /**
   * Returns why a client cannot approve a proposal, or null if it can. Also refuses clients that
   * may be the author under another name. Replicas do not check this when they apply the approval,
   * because stored entries were accepted without this check.
   */
  public @Nullable Problem refusalOfApproval(long id, String who, long now) {
    Problem refusal = refusal(id, Status.APPROVED, who, now);
    String author = find(id).map(Proposal::who).orElse("");
    if (refusal != null) {
      return refusal;
    }
    if (People.isUnidentified(who)) {
      return ProblemCode.SECOND_PERSON.problem(
          ("this access token does not identify a person, so it cannot approve proposal %d; log in"
                  + " to the console, or set oidc.tokenPersonClaim to a claim that the token has")
              .formatted(id));
    }
    if (People.isUnidentified(author) && People.isPerson(who)) {
      return ProblemCode.SECOND_PERSON.problem(
          ("proposal %d was made with an access token that does not identify a person, so '%s' may"
                  + " be its author. Approve it with a key, or reject it and let its author send"
                  + " it again: from the console, or after oidc.tokenPersonClaim is set")
              .formatted(id, who));
    }
    if (!author.equalsIgnoreCase(who)) {
      return null;
    }
    return ProblemCode.SECOND_PERSON.problem(
        "proposal %d is by '%s', and '%s' differs from this name only in case; another person must approve it"
            .formatted(id, author, who));
  }

  private static @Nullable Problem refusal(Proposal proposal, Status status, String who) {
    boolean own = People.same(proposal.who(), who);
    if (status == Status.WITHDRAWN) {
      return own
          ? null
          : ProblemCode.SECOND_PERSON.problem(
              "proposal %d is by '%s', and only its author can withdraw it; reject it instead"
                  .formatted(proposal.id(), proposal.who()));
    }
    if (own) {
      return ProblemCode.SECOND_PERSON.problem(
          "proposal %d is by '%s', so another person must decide about it; its author can withdraw"
                  .formatted(proposal.id(), who)
              + " it");
    }
    if (status == Status.APPROVED && SHARED.contains(who)) {
      return ProblemCode.SECOND_PERSON.problem(
          ("the client name '%s' does not identify a person, so it cannot approve proposal %d; use"
                  + " a key of your own, see 'distric token create NAME --role approver'")
              .formatted(who, proposal.id()));
    }
    return null;
  }

  /** Returns why a change cannot be added, or null if it can. */
  @Nullable Problem refusal(byte[] content) {
    List<Proposal> open = proposals.stream().filter(Proposal::isOpen).toList();
    long bytes = open.stream().mapToLong(proposal -> proposal.content().length).sum();
    if (open.size() < OPEN_MAX && bytes + content.length <= OPEN_BYTES_MAX) {
      return null;
    }
    return ProblemCode.TOO_MANY_PROPOSALS.problem(
        "%d proposals with %d bytes wait for approval; approve or reject some of them first"
            .formatted(open.size(), bytes));
  }

  /** Returns the open proposal with the same change of the same author, if there is one. */
  public Optional<Proposal> same(String who, Proposal.Kind kind, byte[] content) {
    return openBy(who).stream()
        .filter(proposal -> proposal.kind() == kind)
        .filter(proposal -> Arrays.equals(proposal.content(), content))
        .findFirst();
  }

  Approvals with(String who, String from, long when, ReviewStep.Propose step, byte[] content) {
    List<Proposal> all = new ArrayList<>(proposals);
    all.add(
        new Proposal(
            last + 1,
            step.kind(),
            who,
            from,
            when,
            when + LIFETIME,
            step.catalogVersion(),
            step.what(),
            content,
            Decision.NONE,
            step.kept()));
    return new Approvals(required, last + 1, all);
  }

  /** Closes a proposal, and removes the oldest closed ones if there are too many. */
  public Approvals decided(long id, Decision decision) {
    List<Proposal> all = new ArrayList<>();
    proposals.forEach(
        proposal -> all.add(proposal.id() == id ? proposal.decided(decision) : proposal));
    long excess = all.stream().filter(proposal -> !proposal.isOpen()).count() - DECIDED_KEPT;
    for (int i = 0; excess > 0; excess--) {
      while (all.get(i).isOpen()) {
        i++;
      }
      all.remove(i);
    }
    limitContents(all);
    return new Approvals(required, last, all);
  }

  /** Keeps the contents of the proposals that were closed last. */
  private static void limitContents(List<Proposal> all) {
    List<Proposal> closed =
        all.stream()
            .filter(proposal -> !proposal.isOpen())
            .sorted(Comparator.comparingLong(proposal -> proposal.decision().when()))
            .toList();
    long bytes = 0;
    for (Proposal proposal : closed.reversed()) {
      bytes += proposal.content().length;
      if (bytes > DECIDED_BYTES_MAX) {
        all.set(all.indexOf(proposal), proposal.withoutContent());
      }
    }
  }

  Approvals withRequired(boolean value) {
    return new Approvals(value, last, proposals);
  }
}
