package io.distric.verticle.admin;

import io.distric.access.Client;
import io.distric.access.Proposal;
import io.distric.access.Proposal.Kind;
import io.distric.access.Proposal.Status;
import io.distric.access.ReviewStep;
import io.distric.access.VisibleText;
import io.distric.api.ProblemCode;
import io.distric.catalog.AccessService;
import io.distric.catalog.Author;
import io.distric.catalog.CatalogChange;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.codec.JsonText;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.RequestGate;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;

/** Routes for catalog changes that need the approval of a second person. */
final class ProposalRoutes {

  private static final String PROPOSALS = "/api/v1/proposals";
  private static final int COMMENT_CHARS_MAX = 500;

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

  void mount(Router router) {
    router.get(PROPOSALS).handler(context -> threads.json(context, this::list));
    router.get(PROPOSALS + "/:id").handler(this::get);
    router.post(PROPOSALS + "/:id/approve").handler(this::approve);
    router.post(PROPOSALS + "/:id/reject").handler(it -> decide(it, Status.REJECTED));
    router.post(PROPOSALS + "/:id/withdraw").handler(it -> decide(it, Status.WITHDRAWN));
    router.post("/api/v1/catalog/approval").handler(this::require);
  }

  private JsonText list() {
    JsonText out = new JsonText(1024).object();
    out.name("approval_required").bool(access.state().approvals().required());
    out.name("proposals").list();
    for (Proposal proposal : access.state().approvals().proposals().reversed()) {
      ProposalJson.write(out, proposal, clock.millis()).endObject();
    }
    return out.endList().endObject();
  }

  private void get(RoutingContext context) {
    long id = id(context);
    threads.json(
        context,
        () -> {
          Proposal proposal = find(id);
          JsonText out = ProposalJson.write(new JsonText(1024), proposal, clock.millis());
          if (proposal.status(clock.millis()) == Status.OPEN) {
            ProposalJson.difference(out, service.queries().difference(proposal));
          }
          return out.endObject();
        });
  }

  private void approve(RoutingContext context) {
    writes.apply(context, new CatalogChange.Approve(id(context), comment(context)));
  }

  private void decide(RoutingContext context, Status status) {
    long id = id(context);
    Author author = RequestGate.author(context);
    ReviewStep step = new ReviewStep.Decide(id, status, comment(context));
    threads.json(
        context,
        () -> {
          RefusedException.ifPresent(access.review(author, step));
          return ProposalJson.write(new JsonText(512), find(id), clock.millis()).endObject();
        });
  }

  private void require(RoutingContext context) {
    HttpServerRequest request = context.request();
    Author author = RequestGate.author(context);
    if (request.getParam("required") == null) {
      throw CatalogRequest.bad("the parameter 'required' is missing; set it to true or false");
    }
    boolean required = CatalogRequest.flag(request, "required");
    if (required && author.who().equals(Client.ANONYMOUS)) {
      throw new RefusedException(
          ProblemCode.SECOND_PERSON.problem(
              "this node has no keys, so that nobody could approve changes; start it without"
                  + " --insecure (http.insecure)"));
    }
    threads.json(context, () -> required ? begin(author) : end(author));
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

  private Proposal find(long id) {
    return access
        .state()
        .approvals()
        .find(id)
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.PROPOSAL_NOT_FOUND.problem("there is no proposal " + id)));
  }

  private static long id(RoutingContext context) {
    return CatalogRequest.number(
        Objects.requireNonNull(context.pathParam("id")), "the id of a proposal is a number");
  }

  private static String comment(RoutingContext context) {
    String comment = context.request().getParam("comment");
    return comment == null ? "" : line(comment, "comment");
  }

  /** Returns a text for the audit log, whose records are lines. */
  static String line(String text, String name) {
    if (text.length() > COMMENT_CHARS_MAX) {
      throw CatalogRequest.bad(
          "'%s' can have at most %d characters".formatted(name, COMMENT_CHARS_MAX));
    }
    return VisibleText.of(text.strip().replaceAll("[\\s\\p{Cntrl}]+", " "));
  }
}
