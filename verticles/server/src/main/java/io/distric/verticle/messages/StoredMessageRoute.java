package io.distric.verticle.messages;

import io.distric.catalog.CatalogReference;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** HTTP routes that list stored messages and decisions. Each event loop adds them to its router. */
record StoredMessageRoute(StoredMessages messages, CatalogReference catalogs, BlockingReads reads)
    implements Routes {

  private static final int FILTER_CHARS_MAX = 1000;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listStoredMessages", this::list);
    handlers.on("listDecisions", this::decisions);
  }

  private void list(Call call) {
    String since = call.request().getParam("since");
    String cursor = call.request().getParam("cursor");
    boolean merged = Parameters.flag(call.request(), "merged");
    boolean withValues = Parameters.flag(call.request(), "window_values");
    reads.json(call, () -> messages.page(millis(since), cursor, merged, withValues));
  }

  private void decisions(Call call) {
    HttpServerRequest request = call.request();
    String before = request.getParam("before");
    DecisionFilter filter =
        new DecisionFilter(
            millis(request.getParam("since")),
            before == null ? Long.MAX_VALUE : millis(before, "before"),
            text(request, "rule"),
            text(request, "id"),
            text(request, "reply"),
            text(request, "text"));
    String cursor = request.getParam("cursor");
    int limit = Parameters.limit(request);
    StoredMessages.WindowKey key = key(request);
    reads.json(call, () -> messages.decisions(filter, key, cursor, limit));
  }

  private StoredMessages.@Nullable WindowKey key(HttpServerRequest request) {
    String window = text(request, "window");
    List<String> values =
        request.getParam("key") == null ? List.of() : request.params().getAll("key");
    if (window.isEmpty() && !values.isEmpty()) {
      throw RefusedException.badParameter("key needs window, the name of its window", "window");
    }
    return window.isEmpty() ? null : new StoredMessages.WindowKey(catalogs.get(), window, values);
  }

  private static String text(HttpServerRequest request, String name) {
    String text = Objects.requireNonNullElse(request.getParam(name), "");
    if (text.length() > FILTER_CHARS_MAX) {
      throw RefusedException.badParameter(
          "%s can have at most %d characters".formatted(name, FILTER_CHARS_MAX), name);
    }
    return text;
  }

  static long millis(@Nullable String since) {
    return since == null ? 0 : millis(since, "since");
  }

  static long millis(String time, String name) {
    return Math.max(0, Parameters.time(name, time).toEpochMilli());
  }
}
