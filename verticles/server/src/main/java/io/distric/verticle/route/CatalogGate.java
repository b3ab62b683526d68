package io.distric.verticle.route;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a node from answering that something in the log of the catalog does not exist, while the
 * node only does not know it yet. Thread-safe.
 */
public final class CatalogGate {

  private static final Set<String> MISSING =
      Stream.of(
              ProblemCode.ITEM_NOT_FOUND,
              ProblemCode.VERSION_NOT_FOUND,
              ProblemCode.PROPOSAL_NOT_FOUND,
              ProblemCode.TOKEN_NOT_FOUND,
              ProblemCode.WINDOW_NOT_FOUND,
              ProblemCode.TABLE_NOT_FOUND)
          .map(ProblemCode::code)
          .collect(Collectors.toUnmodifiableSet());

  /** Reads of the stored catalog. They also work if its newest version cannot be activated. */
  private static final List<String> STORED =
      List.of(
          "catalog/",
          "rules",
          "workflows",
          "schedules",
          "descriptors",
          "proposals",
          "tokens",
          "audit");

  /** Reads of the active catalog. */
  private static final List<String> ACTIVE =
      List.of("tables", "windows", "endpoints", "rule-statistics");

  private static final String API = "/api/v1/";
  private static final String ATTEMPT = CatalogGate.class.getName();
  private static final Problem UNKNOWN =
      ProblemCode.CATALOG_UNAVAILABLE.retry(
          "this node may not have the newest catalog; try again, or ask another coordinator", 1);

  private final State state;

  /** The catalog on this node. The methods do not block. */
  public interface State {

    /** Whether the node has had all entries of the log once since its start. */
    boolean hasCaughtUp();

    /** Whether the node has activated a stored version. */
    boolean isLoaded();

    /** Returns the active version. */
    long version();

    /** Completes when all changes that were acknowledged before the call are active, or fails. */
    CompletableFuture<Void> confirm();
  }

  /**
   * A request whose handler runs for the first time.
   *
   * @param version active version before the handler began
   */
  private record Attempt(Call call, Operation operation, Consumer<Call> handler, long version) {}

  public CatalogGate(State state) {
    this.state = state;
  }

  /** Returns a handler whose failures {@link #failed} can examine. */
  Consumer<Call> around(Operation operation, Consumer<Call> handler) {
    boolean readsStored = reads(operation, STORED);
    boolean readsActive = reads(operation, ACTIVE);
    return call -> {
      if ((readsStored && !state.hasCaughtUp()) || (readsActive && !state.isLoaded())) {
        throw new RefusedException(UNKNOWN);
      }
      call.context().put(ATTEMPT, new Attempt(call, operation, handler, state.version()));
      handler.accept(call);
    };
  }

  private static boolean reads(Operation operation, List<String> paths) {
    return operation.reads()
        && paths.stream().anyMatch(it -> operation.path().startsWith(API + it));
  }

  /** If something is missing, lets the leader confirm the catalog. Passes other failures on. */
  void failed(RoutingContext context) {
    if (!(context.failure() instanceof RefusedException refused)
        || !MISSING.contains(refused.problem().code())
        || !(context.remove(ATTEMPT) instanceof Attempt attempt)) {
      context.next();
      return;
    }
    Future.fromCompletionStage(state.confirm(), context.vertx().getOrCreateContext())
        .onSuccess(_ -> confirmed(attempt, refused.problem()))
        .onFailure(_ -> HttpResponses.problem(context.request(), UNKNOWN));
  }

  /** A read runs again. Other requests cannot, because their body is consumed. */
  private void confirmed(Attempt attempt, Problem problem) {
    if (attempt.operation.reads()) {
      RequestGate.handle(attempt.call, attempt.handler);
    } else {
      HttpResponses.problem(
          attempt.call.request(), state.version() == attempt.version ? problem : UNKNOWN);
    }
  }
}
