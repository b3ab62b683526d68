package io.distric.verticle.requests;

import io.distric.api.Problem;
import io.distric.codec.JsonText;
import io.distric.verticle.instances.Conditions;
import io.distric.verticle.instances.RequestSelection;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.Routes;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.DeadRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes for the dead letters that are signals, cancellations, starts or input. Thread-safe. */
public record RequestRoutes(
    Supplier<List<DeadRequests>> lists, BlockingReads reads, RequestActions actions)
    implements Routes {

  private static final int BODY_BYTES_MAX = 64 << 10;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listDeadRequests", this::list);
    handlers.on("getDeadRequest", this::show);
    handlers.on("deliverDeadRequests", call -> change(call, true));
    handlers.on("discardDeadRequests", call -> change(call, false));
  }

  private void list(Call call) {
    Conditions given = Conditions.of(call.request());
    Predicate<DeadRequest> filter = RequestSelection.filter(given);
    boolean oldestFirst = given.flag("oldest_first");
    int limit = Parameters.pageLimit(call.request());
    UUID after = position(Parameters.after(call.request()));
    reads.json(
        call,
        () -> {
          List<DeadRequest> found = selection(call).list(filter, oldestFirst, after, limit + 1);
          JsonText out = new JsonText(4096).object();
          RequestJson json = new RequestJson(out, false);
          return PageJson.end(out, "requests", found.stream(), limit, json::write, DeadRequest::id);
        });
  }

  private static @Nullable UUID position(String cursor) {
    try {
      return cursor.isEmpty() ? null : UUID.fromString(cursor);
    } catch (IllegalArgumentException _) {
      throw RefusedException.badCursor(cursor);
    }
  }

  private void show(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    reads.json(
        call,
        () -> {
          JsonText out = new JsonText(1024);
          new RequestJson(out, true)
              .write(
                  actions.gateway().confirmed(() -> RequestActions.require(selection(call), id)));
          return out;
        });
  }

  private void change(Call call, boolean delivers) {
    boolean dryRun = delivers && Parameters.flag(call.request(), "dry_run");
    JsonBody.read(
        call,
        BODY_BYTES_MAX,
        Set.of("ids"),
        reads,
        body -> {
          Set<UUID> ids = body.ids("ids");
          RefusedException.ifPresent(actions.gateway().catchUp().join().orElse(null));
          if (dryRun) {
            AuditedActions.describe(call, List.of("done: dry run: deliver dead letters"));
            return write(actions.preview(selection(call), ids, call.client()), "possible");
          }
          Map<UUID, Optional<Problem>> results =
              delivers
                  ? actions.deliver(selection(call), ids, call.client())
                  : actions.discard(selection(call), ids);
          AuditedActions.describe(
              call, (delivers ? "deliver" : "discard") + " dead letters", results);
          return write(results, "done");
        });
  }

  private JsonText write(Map<UUID, Optional<Problem>> results, String success) {
    JsonText out = new JsonText(1024).object().name("results").list();
    results.forEach(
        (id, refusal) -> {
          out.object().name("id").id(id);
          out.name("status").text(refusal.isEmpty() ? success : "refused");
          refusal.ifPresent(
              problem -> {
                out.name("error").object().name("code").text(problem.code());
                out.name("message").text(problem.detail()).endObject();
              });
          out.endObject();
        });
    return out.endList().name("position").text(actions.gateway().latest()).endObject();
  }

  private RequestSelection selection(Call call) {
    return new RequestSelection(lists.get(), call.workflows());
  }
}
