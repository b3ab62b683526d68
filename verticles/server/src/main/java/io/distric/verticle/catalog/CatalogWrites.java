package io.distric.verticle.catalog;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogService;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.CatalogOutcome.Refused;
import io.distric.catalog.change.CatalogOutcome.Waiting;
import io.distric.catalog.log.Author;
import io.distric.codec.JsonText;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Parameters;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Applies changes to the catalog and sends the result on the event loop of the request. */
record CatalogWrites(CatalogService service) {

  private static final int PRECONDITION_FAILED = 412;

  /** Changes the catalog, and answers with the outcome. */
  void apply(Call call, CatalogChange change) {
    apply(call, change, CatalogWrites::json);
  }

  /**
   * Changes the catalog.
   *
   * @param call the request
   * @param change the change
   * @param prepare creates the response on the thread of the catalog. The response is sent on the
   *     event loop
   */
  void apply(Call call, CatalogChange change, Function<Done, Consumer<Call>> prepare) {
    HttpServerRequest request = call.request();
    CatalogRequest.checkWait(request);
    boolean dryRun = Parameters.flag(request, "dry_run");
    Context loop = Objects.requireNonNull(Vertx.currentContext(), "not on an event loop");
    Author sender = call.author();
    Author author =
        new Author(
            sender.who(),
            sender.from(),
            CatalogRequest.comment(request),
            Parameters.flag(request, "accept_effects"));
    CompletableFuture<?> _ =
        service
            .apply(change, author, dryRun)
            .thenApply(outcome -> answer(outcome, prepare))
            .whenComplete(
                (answer, fault) ->
                    loop.runOnContext(
                        _ -> {
                          if (answer == null) {
                            call.fail(fault);
                          } else {
                            answer.accept(call);
                          }
                        }));
  }

  /** Prepares the usual response to a change. */
  static Consumer<Call> json(Done done) {
    JsonText body = CatalogJson.done(done);
    return call -> HttpResponses.json(call.request(), 200, body);
  }

  private static Consumer<Call> answer(
      CatalogOutcome outcome, Function<Done, Consumer<Call>> prepare) {
    return switch (outcome) {
      case Done done -> prepare.apply(done);
      case Waiting waiting -> {
        JsonText body = ProposalJson.waiting(waiting);
        yield call -> HttpResponses.json(call.request(), 202, body);
      }
      case Refused refused ->
          call -> HttpResponses.problem(call.request(), answer(call, refused.problem()));
    };
  }

  /** Changes the status to 412 if the request has {@code If-None-Match} and the item exists. */
  private static Problem answer(Call call, Problem problem) {
    boolean failed =
        problem.code().equals(ProblemCode.ITEM_EXISTS.code())
            && call.request().headers().contains(HttpHeaders.IF_NONE_MATCH);
    return failed
        ? Problem.of(PRECONDITION_FAILED, problem.code(), problem.title(), problem.detail())
        : problem;
  }
}
