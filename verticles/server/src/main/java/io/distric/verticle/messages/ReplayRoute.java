package io.distric.verticle.messages;

import io.distric.access.Proposal;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogService;
import io.distric.codec.JsonText;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.catalog.ProposalRoutes;
import io.distric.verticle.catalog.TrialRoute;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Set;

/** The routes that show which past decisions some rules or a proposal would have changed. */
record ReplayRoute(Replays replays, CatalogService catalog, BlockingReads reads) implements Routes {

  private static final int BODY_BYTES_MAX = 2 << 20;
  private static final Set<String> KEYS = Set.of("rules", "format", "since");

  @Override
  public void bind(Handlers handlers) {
    handlers.on("replayMessages", this::replayRules);
    handlers.on("replayProposal", this::replayProposal);
  }

  private void replayRules(Call call) {
    ProgressLines lines = new ProgressLines(call);
    JsonBody.read(call, BODY_BYTES_MAX, KEYS, reads, body -> replay(body, lines), lines::end);
  }

  private void replayProposal(Call call) {
    long id = ProposalRoutes.id(call);
    String since = Objects.requireNonNullElse(call.request().getParam("since"), "");
    Instant start = Instant.ofEpochMilli(StoredMessageRoute.millis(since));
    ProgressLines lines = new ProgressLines(call);
    reads.run(
        call,
        () -> replays.run(catalog.queries().difference(open(id)), start, lines).json(),
        lines::end);
  }

  private Proposal open(long id) {
    Proposal proposal = ProposalRoutes.find(catalog.access(), id);
    Proposal.Status status = proposal.status(InstantSource.system().millis());
    if (status != Proposal.Status.OPEN) {
      throw new RefusedException(
          ProblemCode.PROPOSAL_CLOSED.problem(
              "proposal %d %s; only an open one can be replayed".formatted(id, status.verb())));
    }
    return proposal;
  }

  private JsonText replay(JsonBody body, ProgressLines lines) throws IOException {
    SourceText rules = new SourceText("rules." + TrialRoute.format(body), body.text("rules"));
    Instant since = Instant.ofEpochMilli(StoredMessageRoute.millis(body.text("since")));
    return replays.run(rules, since, lines).json();
  }
}
