package io.distric.verticle.admin;

import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogChange;
import io.distric.catalog.CatalogItem;
import io.distric.catalog.CatalogOutcome.ChangeType;
import io.distric.catalog.CatalogOutcome.Done;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.catalog.DescriptorItem;
import io.distric.catalog.ItemKey;
import io.distric.catalog.ItemKind;
import io.distric.codec.JsonText;
import io.distric.dsl.source.SourceText;
import io.distric.message.InvalidDescriptorsException;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.HttpResponses;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Routes to list, read and change single items of a kind, such as rules. */
final class CatalogItemRoutes {

  private final ItemKind kind;
  private final String path;
  private final CatalogService service;
  private final CatalogWrites writes;
  private final BlockingReads reads;
  private final long bytesMax;
  private final UploadBudget budget;

  CatalogItemRoutes(
      ItemKind kind,
      CatalogService service,
      CatalogWrites writes,
      BlockingReads reads,
      long bytesMax,
      UploadBudget budget) {
    this.kind = kind;
    this.path = "/api/v1/" + kind.word() + "s";
    this.service = service;
    this.writes = writes;
    this.reads = reads;
    this.bytesMax = bytesMax;
    this.budget = budget;
  }

  void mount(Router router) {
    router.get(path).handler(this::list);
    // A descriptor set contains no id, so that only PUT can store it.
    if (kind != ItemKind.DESCRIPTOR) {
      router.post(path).handler(this::create);
    }
    router.get(path + "/:id").handler(this::get);
    router.put(path + "/:id").handler(this::put);
    router.delete(path + "/:id").handler(this::delete);
  }

  private void list(RoutingContext context) {
    int limit = CatalogRequest.limit(context.request());
    String after = CatalogRequest.after(context.request());
    reads.json(context, () -> page(after, limit));
  }

  private JsonText page(String after, int limit) {
    CatalogQueries queries = service.queries();
    JsonText out = new JsonText(4096).object();
    out.name("catalog_version").number(queries.catalogVersion());
    // The method brief omits the bytes of descriptor sets.
    return PageJson.end(
        out,
        kind.word() + "s",
        queries.page(kind, after, limit + 1).stream(),
        limit,
        item -> CatalogJson.item(out, DescriptorItem.brief(item)),
        item -> item.key().id());
  }

  private void get(RoutingContext context) {
    ItemKey key = key(context);
    reads.run(context, () -> find(key), item -> answer(context, item));
  }

  private CatalogItem find(ItemKey key) {
    return service
        .queries()
        .find(key)
        .orElseThrow(
            () -> new RefusedException(ProblemCode.ITEM_NOT_FOUND.problem("there is no " + key)));
  }

  private void create(RoutingContext context) {
    CatalogRequest.checkWait(context.request());
    // The id is in the body.
    ItemKey any = new ItemKey(kind, "");
    CatalogBody.read(
        context,
        bytesMax,
        budget,
        source -> store(context, any, source, true, OptionalLong.empty()));
  }

  private void put(RoutingContext context) {
    HttpServerRequest request = context.request();
    CatalogRequest.checkWait(request);
    ItemKey key = key(context);
    OptionalLong expected = CatalogRequest.ifMatch(request);
    boolean create = "*".equals(request.getHeader(HttpHeaders.IF_NONE_MATCH));
    Consumer<SourceText> taker = source -> store(context, key, source, create, expected);
    if (kind == ItemKind.DESCRIPTOR) {
      CatalogBody.read(context, bytesMax, budget, set -> descriptors(key.id(), set), taker);
    } else {
      CatalogBody.read(context, bytesMax, budget, taker);
    }
  }

  private static SourceText descriptors(String id, byte[] set) {
    try {
      return DescriptorItem.source(id, set);
    } catch (InvalidDescriptorsException e) {
      throw new RefusedException(
          ProblemCode.BAD_DESCRIPTORS.problem(String.valueOf(e.getMessage())));
    }
  }

  private void store(
      RoutingContext context,
      ItemKey key,
      SourceText source,
      boolean create,
      OptionalLong expected) {
    writes.apply(
        context, new CatalogChange.Put(key, source, create, expected), done -> stored(key, done));
  }

  private Consumer<RoutingContext> stored(ItemKey asked, Done done) {
    ItemKey key = done.changes().isEmpty() ? asked : done.changes().getFirst().key();
    boolean created =
        !done.changes().isEmpty() && done.changes().getFirst().type() == ChangeType.CREATED;
    CatalogItem item = DescriptorItem.brief(done.stored().orElseGet(() -> find(key)));
    JsonText body = CatalogJson.stored(item, done);
    return context -> {
      if (!done.dryRun()) {
        context.response().putHeader(HttpHeaders.LOCATION, path + "/" + encoded(key.id()));
        context.response().putHeader(HttpHeaders.ETAG, etag(item));
      }
      HttpResponses.json(context.request(), created && !done.dryRun() ? 201 : 200, body);
    };
  }

  private void delete(RoutingContext context) {
    ItemKey key = key(context);
    OptionalLong expected = CatalogRequest.ifMatch(context.request());
    writes.apply(
        context,
        new CatalogChange.Delete(key, expected),
        done -> it -> HttpResponses.json(it.request(), 200, CatalogJson.done(done)));
  }

  private static void answer(RoutingContext context, CatalogItem item) {
    context.response().putHeader(HttpHeaders.ETAG, etag(item));
    JsonText out = new JsonText(item.content().length() + 256);
    HttpResponses.json(context.request(), 200, CatalogJson.item(out, item));
  }

  private static String etag(CatalogItem item) {
    return "\"" + item.version() + "\"";
  }

  private ItemKey key(RoutingContext context) {
    return new ItemKey(kind, Objects.requireNonNull(context.pathParam("id")));
  }

  private static String encoded(String id) {
    return URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
