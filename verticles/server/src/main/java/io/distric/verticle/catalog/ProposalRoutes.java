package io.distric.verticle.catalog;

import io.distric.access.Client;
import io.distric.access.Proposal;
import io.distric.access.Proposal.Kind;
import io.distric.access.Proposal.Status;
import io.distric.access.ReviewStep;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.ProposedEdits;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpServerRequest;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Routes for catalog changes that need the approval of a second person. */
public final class ProposalRoutes implements Routes {

  /** Content of a proposal to end the approval: it changes no rules. */
  private static final byte[] NOTHING = {};

  private final CatalogService service;
  private final AccessService access;
  private final CatalogWrites writes;
  private final BlockingReads threads;
  private final InstantSource clock = InstantSource.system();

  ProposalRoutes(CatalogService service, CatalogWrites writes, BlockingReads threads) {
    this.service = service;
    this.access = service.access();
    this.writes = writes;
    this.threads = threads;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listProposals", this::list);
    handlers.on("getProposal", this::get);
    handlers.on("approveProposal", this::approve);
    handlers.on("rejectProposal", call -> decide(call, Status.REJECTED));
    handlers.on("withdrawProposal", call -> decide(call, Status.WITHDRAWN));
    handlers.on("requireApproval", this::require);
  }

  private void list(Call call) {
    String item = call.request().getParam("item");
    if (item != null && !item.contains("/")) {
      throw Parameters.bad("item must be a kind and an id, such as rule/large");
    }
    threads.json(call, () -> list(item));
  }

  private JsonText list(@Nullable String item) {
    JsonText out = new JsonText(1024).object();
    out.name("approval_required").bool(access.state().approvals().required());
    out.name("proposals").list();
    for (Proposal proposal : access.state().approvals().proposals().reversed()) {
      if (item == null || wouldChange(proposal, item)) {
        ProposalJson.write(out, proposal, clock.millis()).endObject();
      }
    }
    return out.endList().endObject();
  }

  private boolean wouldChange(Proposal proposal, String item) {
    return proposal.status(clock.millis()) == Status.OPEN
        && proposal.content().length > 0
        && ProposedEdits.decode(proposal.content()).edits().stream()
            .anyMatch(edit -> item.equals(edit.key().kind().word() + "/" + edit.key().id()));
  }

  private void get(Call call) {
    long id = id(call);
    threads.json(
        call,
        () -> {
          Proposal proposal = find(access, id);
          JsonText out = ProposalJson.write(new JsonText(1024), proposal, clock.millis());
          if (proposal.status(clock.millis()) == Status.OPEN || proposal.content().length > 0) {
            ProposalJson.difference(out, service.queries(), proposal);
          }
          return out.endObject();
        });
  }

  private void approve(Call call) {
    writes.apply(call, new CatalogChange.Approve(id(call), CatalogRequest.comment(call.request())));
  }

  private void decide(Call call, Status status) {
    long id = id(call);
    Author author = call.author();
    ReviewStep step = new ReviewStep.Decide(id, status, CatalogRequest.comment(call.request()));
    threads.json(
        call,
        () -> {
          RefusedException.ifPresent(access.review(author, step));
          return ProposalJson.write(new JsonText(512), find(access, id), clock.millis())
              .endObject();
        });
  }

  private void require(Call call) {
    HttpServerRequest request = call.request();
    Author author = call.author();
    if (request.getParam("required") == null) {
      throw Parameters.bad("the parameter 'required' is missing; set it to true or false");
    }
    boolean required = Parameters.flag(request, "required");
    if (required && author.who().equals(Client.ANONYMOUS)) {
      throw new RefusedException(
          ProblemCode.SECOND_PERSON.problem(
              "this node has no keys, so that nobody could approve changes; start it without"
                  + " --insecure (http.insecure)"));
    }
    threads.json(call, () -> required ? begin(author) : end(author));
  }

  private JsonText begin(Author author) throws InterruptedException {
    RefusedException.ifPresent(access.review(author, new ReviewStep.Require()));
    return new JsonText(64).object().name("approval_required").bool(true).endObject();
  }

  /** Proposes to end the approval. Otherwise, one person alone could bypass it. */
  private JsonText end(Author author) throws InterruptedException {
    CatalogQueries queries = service.queries();
    String what = "end the approval of catalog changes by a second person";
    // The proposal has no content, and does not replace other proposals.
    RefusedException.ifPresent(
        access.review(
            author,
            new ReviewStep.Propose(
                Kind.END_OF_APPROVAL, queries.catalogVersion(), what, List.of(), false)));
    JsonText out = new JsonText(512).object();
    out.name("approval_required").bool(access.state().approvals().required());
    access
        .state()
        .approvals()
        .same(author.who(), Kind.END_OF_APPROVAL, NOTHING)
        .ifPresent(
            proposal ->
                ProposalJson.write(out.name("proposal"), proposal, clock.millis()).endObject());
    return out.endObject();
  }

  public static Proposal find(AccessService access, long id) {
    return access
        .state()
        .approvals()
        .find(id)
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.PROPOSAL_NOT_FOUND.problem("there is no proposal " + id)));
  }

  public static long id(Call call) {
    return Parameters.number(call.pathParam("id"), "the id of a proposal is a number");
  }
}
