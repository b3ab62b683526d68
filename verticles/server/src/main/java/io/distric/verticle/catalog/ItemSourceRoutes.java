package io.distric.verticle.catalog;

import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Routes that list the items of any kind, and show one in the rule language. */
record ItemSourceRoutes(CatalogService service, BlockingReads reads) implements Routes {

  private static final List<ItemKind> KINDS =
      Arrays.stream(ItemKind.values()).filter(kind -> kind != ItemKind.DESCRIPTOR).toList();

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listItems", this::list);
    handlers.on("getItem", this::get);
  }

  private void list(Call call) {
    int limit = Parameters.limit(call.request());
    String after = Parameters.after(call.request());
    ItemKind kind = kind(call);
    reads.json(call, () -> page(kind, after, limit));
  }

  private JsonText page(ItemKind kind, String after, int limit) {
    JsonText out = new JsonText(4096).object();
    return PageJson.end(
        out,
        "items",
        service.queries().page(kind, after, limit + 1).stream(),
        limit,
        item -> head(out, item).endObject(),
        item -> item.key().id());
  }

  private void get(Call call) {
    String version = call.request().getParam("catalog_version");
    ItemKey key = new ItemKey(kind(call), call.pathParam("id"));
    reads.json(call, () -> item(key, version));
  }

  private JsonText item(ItemKey key, @Nullable String versionText) {
    CatalogQueries queries = service.queries();
    long version =
        versionText == null
            ? queries.catalogVersion()
            : Parameters.number(versionText, "catalog_version must be a version number");
    CatalogItem item =
        queries
            .find(key, version)
            .orElseThrow(
                () ->
                    new RefusedException(
                        ProblemCode.ITEM_NOT_FOUND.problem(
                            "there is no %s in catalog version %d".formatted(key, version))));
    JsonText out = head(new JsonText(4096), item).name("catalog_version").number(version);
    String source = queries.inRuleLanguage(item);
    if (source != null) {
      out.name("source").text(source);
      out.name("content").raw(item.content().getBytes(StandardCharsets.UTF_8));
    }
    return out.endObject();
  }

  private static JsonText head(JsonText out, CatalogItem item) {
    out.object().name("kind").text(item.key().kind().word()).name("id").text(item.key().id());
    out.name("version").number(item.version()).name("origin").text(item.origin());
    return out.name("updated_at").time(item.updatedAt());
  }

  private static ItemKind kind(Call call) {
    String word = Objects.requireNonNull(call.pathParam("kind"));
    return ItemKind.find(word)
        .filter(KINDS::contains)
        .orElseThrow(
            () ->
                RefusedException.badParameter(
                    "'%s' is no kind of item; use one of %s"
                        .formatted(word, KINDS.stream().map(ItemKind::word).toList()),
                    "kind"));
  }
}
