package io.distric.verticle.catalog;

import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogVersion;
import io.distric.codec.JsonText;
import io.distric.config.CatalogConfig;
import io.distric.config.NodeConfig;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.authoring.DraftLint;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * HTTP routes for rules, workflows and catalog versions. Each event loop adds them to its router.
 */
final class CatalogRoutes implements Routes {

  private final CatalogService service;
  private final InstantSource clock;
  private final CatalogWrites writes;
  private final BlockingReads reads;
  private final long bodyBytesMax;
  private final CatalogConfig limits;
  private final UploadBudget budget;
  private final TrialRoute trials;
  private final BiConsumer<JsonText, String> scheduleState;

  /**
   * Creates the routes of a catalog.
   *
   * @param service the catalog
   * @param config configuration of the node
   * @param registry metrics of the node
   * @param scheduleState adds the state of a schedule to its item
   */
  CatalogRoutes(
      CatalogService service,
      FactsReads facts,
      NodeConfig config,
      MeterRegistry registry,
      BiConsumer<JsonText, String> scheduleState) {
    this.scheduleState = scheduleState;
    this.service = service;
    this.clock = config.scope().clock();
    this.writes = new CatalogWrites(service);
    this.reads = new BlockingReads(config.http().readsInflightMax());
    this.bodyBytesMax = config.http().bodyBytesMax();
    this.limits = config.catalog();
    this.budget = new UploadBudget(config.catalog().uploadBytesMax(), registry);
    this.trials =
        new TrialRoute(
            new MessageTrials(service.reference(), facts, config, clock),
            config.ingest().messageBytesMax(),
            reads);
  }

  @Override
  public void bind(Handlers handlers) {
    for (ItemKind kind :
        List.of(ItemKind.RULE, ItemKind.WORKFLOW, ItemKind.SCHEDULE, ItemKind.DESCRIPTOR)) {
      new CatalogItemRoutes(
              kind, service, writes, reads, bodyBytesMax, budget, clock, scheduleState)
          .bind(handlers);
    }
    handlers.on("applyCatalog", this::apply);
    handlers.on("listCatalogVersions", this::versions);
    handlers.on("getCatalogVersion", this::version);
    handlers.on("rollbackCatalog", this::rollback);
    handlers.on("changeInEmergency", new EmergencyRoute(writes, budget)::handle);
    new ItemRollbackRoute(writes, budget).bind(handlers);
    new UpgradeRoute(writes, limits.bodyBytesMax(), budget).bind(handlers);
    new MeaningRoute(writes, budget).bind(handlers);
    new DifferenceRoute(new VersionDifferences(service), reads).bind(handlers);
    new ItemSourceRoutes(service, reads).bind(handlers);
    trials.bind(handlers);
    new ProposalRoutes(service, writes, reads).bind(handlers);
  }

  private void apply(Call call) {
    HttpServerRequest request = call.request();
    boolean prune = Parameters.flag(request, "prune");
    CatalogRequest.checkWait(request);
    OptionalLong expected = CatalogRequest.catalogVersion(request);
    boolean lint = Parameters.flag(request, "lint");
    if (lint && !Parameters.flag(request, "dry_run")) {
      throw Parameters.bad("lint=true works only for a dry run; add dry_run=true");
    }
    CatalogBody.read(
        call,
        limits.bodyBytesMax(),
        budget,
        source ->
            writes.apply(
                call,
                new CatalogChange.Bundle(List.of(source), prune, expected),
                done -> CatalogWrites.json(lint ? done.with(DraftLint.of(source)) : done)));
  }

  private void rollback(Call call) {
    CatalogRequest.checkWait(call.request());
    OptionalLong expected = CatalogRequest.catalogVersion(call.request());
    CatalogBody.read(
        call,
        bodyBytesMax,
        budget,
        source -> writes.apply(call, new CatalogChange.Rollback(target(source), expected)));
  }

  private static long target(SourceText source) {
    try {
      Object to = new JsonObject(source.text()).getValue("to");
      return Parameters.number(String.valueOf(to), "\"to\" must be a version number");
    } catch (DecodeException e) {
      throw new RefusedException(
          ProblemCode.BAD_CATALOG_REQUEST.problem("the body must be JSON such as {\"to\": 3}"));
    }
  }

  private void versions(Call call) {
    int limit = Parameters.limit(call.request());
    long before = Parameters.after(call.request(), Long.MAX_VALUE);
    reads.json(call, () -> versions(before, limit));
  }

  private JsonText versions(long before, int limit) {
    CatalogQueries queries = service.queries();
    JsonText out = new JsonText(4096).object();
    out.name("catalog_version").number(queries.catalogVersion());
    return PageJson.end(
        out,
        "versions",
        queries.versions().reversed().stream().filter(version -> version.version() < before),
        limit,
        version -> CatalogJson.version(out, version).endObject(),
        CatalogVersion::version);
  }

  private void version(Call call) {
    long number = Parameters.number(call.pathParam("version"), "the version must be a number");
    String content = call.request().getParam("content");
    boolean bare = "false".equals(content);
    reads.json(call, () -> version(number, bare));
  }

  /** Returns the metadata of a version, and its content unless {@code bare}. */
  private JsonText version(long number, boolean bare) {
    CatalogQueries queries = service.queries();
    CatalogVersion version =
        queries
            .version(number)
            .orElseThrow(
                () ->
                    new RefusedException(
                        ProblemCode.VERSION_NOT_FOUND.problem(
                            "there is no catalog version %d".formatted(number))));
    JsonText out = CatalogJson.version(new JsonText(1024), version);
    if (!bare) {
      String content = queries.content(number).orElse("{}");
      out.name("content").raw(content.strip().getBytes(StandardCharsets.UTF_8));
      out.name("descriptors").object();
      queries.descriptors(number).forEach(item -> out.name(item.key().id()).number(item.version()));
      out.endObject();
      Map<ItemKey, Meaning> meanings = queries.ownMeanings(number);
      if (!meanings.isEmpty()) {
        out.name("meanings").object();
        meanings.forEach(
            (key, own) -> out.name(key.kind().word() + "/" + key.id()).number(own.level()));
        out.endObject();
      }
    }
    return out.endObject();
  }
}
