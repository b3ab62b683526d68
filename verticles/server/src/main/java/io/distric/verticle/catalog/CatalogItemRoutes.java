package io.distric.verticle.catalog;

import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.catalog.RuleFilter;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome.ChangeType;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.DescriptorItem;
import io.distric.codec.JsonText;
import io.distric.dsl.source.SourceText;
import io.distric.message.InvalidDescriptorsException;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Routes to list, read and change single items of a kind, such as rules. */
record CatalogItemRoutes(
    ItemKind kind,
    CatalogService service,
    CatalogWrites writes,
    BlockingReads reads,
    long bytesMax,
    UploadBudget budget,
    InstantSource clock,
    BiConsumer<JsonText, String> scheduleState)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    String name = name();
    handlers.on("list" + name + "s", this::list);
    // A descriptor set contains no id, so that only PUT can store it.
    if (kind != ItemKind.DESCRIPTOR) {
      handlers.on("create" + name, this::create);
    }
    handlers.on("get" + name, this::get);
    handlers.on("put" + name, this::put);
    handlers.on("delete" + name, this::delete);
  }

  /** Returns the kind as the ids of operations contain it. */
  private String name() {
    return kind.word().substring(0, 1).toUpperCase(Locale.ROOT) + kind.word().substring(1);
  }

  private void list(Call call) {
    int limit = Parameters.limit(call.request());
    String after = Parameters.after(call.request());
    RuleFilter filter = kind == ItemKind.RULE ? filter(call.request()) : RuleFilter.ALL;
    reads.json(call, () -> page(filter, after, limit));
  }

  private static RuleFilter filter(HttpServerRequest request) {
    Function<String, String> given = name -> Objects.requireNonNullElse(request.getParam(name), "");
    return new RuleFilter(
        given.apply("id"), given.apply("tag"), given.apply("text"), given.apply("workflow"));
  }

  private JsonText page(RuleFilter filter, String after, int limit) {
    CatalogQueries queries = service.queries();
    JsonText out = new JsonText(4096).object();
    out.name("catalog_version").number(queries.catalogVersion());
    List<CatalogItem> items =
        kind == ItemKind.RULE
            ? queries.rules(filter, after, limit + 1)
            : queries.page(kind, after, limit + 1);
    // The method brief omits the bytes of descriptor sets.
    return PageJson.end(
        out,
        kind.word() + "s",
        items.stream(),
        limit,
        item -> CatalogJson.item(out, DescriptorItem.brief(item), clock.instant(), scheduleState),
        item -> item.key().id());
  }

  private void get(Call call) {
    ItemKey key = key(call);
    reads.run(call, () -> find(key), item -> answer(call, item));
  }

  private CatalogItem find(ItemKey key) {
    return service
        .queries()
        .find(key)
        .orElseThrow(
            () -> new RefusedException(ProblemCode.ITEM_NOT_FOUND.problem("there is no " + key)));
  }

  private void create(Call call) {
    CatalogRequest.checkWait(call.request());
    // The id is in the body.
    ItemKey any = new ItemKey(kind, "");
    CatalogBody.read(
        call, bytesMax, budget, source -> store(call, any, source, true, OptionalLong.empty()));
  }

  private void put(Call call) {
    HttpServerRequest request = call.request();
    CatalogRequest.checkWait(request);
    ItemKey key = key(call);
    OptionalLong expected = CatalogRequest.ifMatch(request);
    boolean create = "*".equals(request.getHeader(HttpHeaders.IF_NONE_MATCH));
    Consumer<SourceText> taker = source -> store(call, key, source, create, expected);
    if (kind == ItemKind.DESCRIPTOR) {
      CatalogBody.read(call, bytesMax, budget, set -> descriptors(key.id(), set), taker);
    } else {
      CatalogBody.read(call, bytesMax, budget, taker);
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
      Call call, ItemKey key, SourceText source, boolean create, OptionalLong expected) {
    writes.apply(
        call, new CatalogChange.Put(key, source, create, expected), done -> stored(key, done));
  }

  private Consumer<Call> stored(ItemKey asked, Done done) {
    ItemKey key = done.changes().isEmpty() ? asked : done.changes().getFirst().key();
    boolean created =
        !done.changes().isEmpty() && done.changes().getFirst().type() == ChangeType.CREATED;
    CatalogItem item = DescriptorItem.brief(done.stored().orElseGet(() -> find(key)));
    JsonText body = CatalogJson.stored(item, done, clock.instant());
    return call -> {
      if (!done.dryRun()) {
        call.response().putHeader(HttpHeaders.LOCATION, call.pathOf("get" + name(), key.id()));
        call.response().putHeader(HttpHeaders.ETAG, etag(item));
      }
      HttpResponses.json(call.request(), created && !done.dryRun() ? 201 : 200, body);
    };
  }

  private void delete(Call call) {
    ItemKey key = key(call);
    OptionalLong expected = CatalogRequest.ifMatch(call.request());
    writes.apply(
        call,
        new CatalogChange.Delete(key, expected),
        done -> it -> HttpResponses.json(it.request(), 200, CatalogJson.done(done)));
  }

  private void answer(Call call, CatalogItem item) {
    call.response().putHeader(HttpHeaders.ETAG, etag(item));
    JsonText out = new JsonText(item.content().length() + 256);
    HttpResponses.json(
        call.request(), 200, CatalogJson.item(out, item, clock.instant(), scheduleState));
  }

  private static String etag(CatalogItem item) {
    return "\"" + item.version() + "\"";
  }

  private ItemKey key(Call call) {
    return new ItemKey(kind, call.pathParam("id"));
  }
}
