package io.distric.verticle.catalog;

import io.distric.catalog.ItemDifference;
import io.distric.catalog.change.CatalogOutcome.ChangeType;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The route that compares two versions of the catalog. */
record DifferenceRoute(VersionDifferences differences, BlockingReads reads) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("diffCatalogVersions", this::compare);
  }

  private void compare(Call call) {
    HttpServerRequest request = call.request();
    VersionDifferences.Query query =
        new VersionDifferences.Query(
            version(request, "from"),
            version(request, "to"),
            after(request),
            Parameters.limit(request));
    boolean content = request.getParam("content") == null || Parameters.flag(request, "content");
    reads.json(call, () -> json(differences.compare(query), content));
  }

  private static OptionalLong version(HttpServerRequest request, String parameter) {
    String text = request.getParam(parameter);
    return text == null
        ? OptionalLong.empty()
        : OptionalLong.of(Parameters.number(text, parameter + " must be a version number"));
  }

  private static @Nullable ItemKey after(HttpServerRequest request) {
    String cursor = Parameters.after(request);
    if (cursor.isEmpty()) {
      return null;
    }
    int blank = cursor.indexOf(' ');
    return ItemKind.find(cursor.substring(0, Math.max(0, blank)))
        .map(kind -> new ItemKey(kind, cursor.substring(blank + 1)))
        .orElseThrow(() -> RefusedException.badCursor(String.valueOf(request.getParam("cursor"))));
  }

  private static JsonText json(VersionDifferences.Page page, boolean content) {
    JsonText out = new JsonText(4096).object();
    out.name("from").number(page.from()).name("to").number(page.to()).name("counts").object();
    for (ChangeType type : ChangeType.values()) {
      out.name(word(type)).number(page.counts().getOrDefault(type, 0L));
    }
    out.endObject().name("changes").list();
    for (ItemDifference difference : page.items()) {
      out.object().name("kind").text(difference.key().kind().word());
      out.name("id").text(difference.key().id()).name("change").text(word(difference.type()));
      item(out.name("before"), difference.before(), content);
      item(out.name("after"), difference.after(), content);
      out.endObject();
    }
    String next = page.more() ? cursor(page.items().getLast().key()) : null;
    return out.endList().name("next").text(next).endObject();
  }

  private static void item(JsonText out, Optional<CatalogItem> item, boolean content) {
    if (item.isEmpty()) {
      out.nothing();
      return;
    }
    out.object().name("version").number(item.get().version());
    item.get().meaning().ifPresent(own -> out.name("meaning").number(own.level()));
    if (content) {
      out.name("content").raw(item.get().content().getBytes(StandardCharsets.UTF_8));
    }
    out.endObject();
  }

  private static String word(ChangeType type) {
    return type.name().toLowerCase(Locale.ROOT);
  }

  private static String cursor(ItemKey last) {
    return Parameters.cursor(last.kind().word() + " " + last.id());
  }
}
