package io.distric.client;

import io.distric.client.model.CatalogChange;
import io.distric.client.model.CatalogItem;
import io.distric.client.model.CatalogVersion;
import io.distric.client.model.ItemDifference;
import io.distric.client.model.RuleStatistics;
import io.distric.client.model.TrialResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and changes the rules, workflows and schedules of a cluster. */
public final class Catalog {

  /**
   * The name of an item.
   *
   * @param kind such as {@code rule}, {@code workflow}, {@code schedule} or {@code constant}
   * @param id the id among the items of this kind
   */
  public record Item(String kind, String id) {}

  private final Transport transport;

  Catalog(Transport transport) {
    this.transport = transport;
  }

  /** Returns the calls for single rules. */
  public CatalogItems rules() {
    return new CatalogItems(transport, "rules");
  }

  /** Lists the rules that pass a filter. */
  public Listing<CatalogItem> searchRules(RuleFilter filter) {
    return rules().list().where(filter.conditions());
  }

  /**
   * Lists how often the rules have matched in the whole cluster. The field {@code
   * missing_coordinators} of each page names those that have not answered.
   *
   * @param rule only this rule, with its examples; null: all rules
   */
  public Listing<RuleStatistics> ruleStatistics(@Nullable String rule) {
    return Listing.of(
        transport,
        () -> Request.get("/rule-statistics").query("rule", rule),
        "rules",
        RuleStatistics::new);
  }

  /** Returns the calls for single workflows. */
  public CatalogItems workflows() {
    return new CatalogItems(transport, "workflows");
  }

  /** Returns the calls for single schedules. */
  public CatalogItems schedules() {
    return new CatalogItems(transport, "schedules");
  }

  /** Returns the calls for descriptor sets, which have the types of Protobuf messages. */
  public CatalogItems descriptors() {
    return new CatalogItems(transport, "descriptors");
  }

  /** Creates or replaces several items as one change. If one has an error, nothing changes. */
  public CatalogChange apply(Definition bundle) {
    return apply(bundle, ChangeOptions.NONE);
  }

  /** Like {@link #apply(Definition)}, with options. */
  public CatalogChange apply(Definition bundle, ChangeOptions options) {
    return change(bundle.addTo(Request.post("/catalog")), options);
  }

  /** Applies a bundle, and deletes the items that were applied earlier and are not in it. */
  public CatalogChange applyAndPrune(Definition bundle, ChangeOptions options) {
    return change(bundle.addTo(Request.post("/catalog")).query("prune", true), options);
  }

  /** Returns the number of the current version. */
  public long currentVersion() {
    return versions().pageSize(1).page().json().number("catalog_version");
  }

  /** Lists the versions, newest first. */
  public Listing<CatalogVersion> versions() {
    return Listing.of(transport, "/catalog/versions", "versions", CatalogVersion::new);
  }

  /** Reads a version with its content. */
  public CatalogVersion version(long number) {
    return transport.call(Request.get("/catalog/versions/{}", number), CatalogVersion::new);
  }

  /** Creates a new version with the content of an old one. */
  public CatalogChange rollback(long version, ChangeOptions options) {
    return change(Request.post("/catalog/rollback").json(Map.of("to", version)), options);
  }

  /** Restores up to 1000 items as they were in an old version. Those that it lacks are deleted. */
  public CatalogChange rollback(long version, List<Item> items, ChangeOptions options) {
    Map<String, ?> body = Map.of("to", version, "items", items);
    return change(Request.post("/catalog/rollback-items").json(body), options);
  }

  /**
   * Gives items today's meaning in place of that of an earlier release. The diagnostics of the
   * answer name those whose results change.
   *
   * @param items up to 1000 items; empty for all
   */
  public CatalogChange adoptMeaning(List<Item> items, ChangeOptions options) {
    Map<String, ?> body = items.isEmpty() ? Map.of() : Map.of("items", items);
    return change(Request.post("/catalog/adopt-meaning").json(body), options);
  }

  /**
   * Gives the catalog the engine level of its partitions, and applies corrected files in the same
   * version. The field {@code entries} of a dry run lists what they leave uncorrected.
   *
   * @param files can be an empty text
   * @param accepted names of the entries that may stay uncorrected, such as {@code rule/large}
   */
  public CatalogChange upgrade(
      Definition files, List<String> accepted, boolean acceptAll, ChangeOptions options) {
    Request request = Request.post("/catalog/upgrade").queryEach("accept", accepted);
    return change(files.addTo(request).query("accept_all", acceptAll), options);
  }

  /** Lists the items that differ between two versions. */
  public Listing<ItemDifference> difference(long from, long to) {
    return Listing.of(transport, "/catalog/diff", "changes", ItemDifference::new)
        .where(Parameters.NONE.with("from", from).with("to", to));
  }

  /** Shows what a message would do, without any effect. */
  public TrialResult tryMessage(Trial trial) {
    Request request = Request.post("/catalog/trial").json(trial.fields()).withoutEffect();
    return transport.call(request, TrialResult::new);
  }

  /** Turns rules off at once, without approval. The audit log records the reason. */
  public CatalogChange disableInEmergency(List<String> rules, String reason, boolean dryRun) {
    return emergency(Map.of("reason", reason, "disable", rules), ChangeOptions.NONE.dryRun(dryRun));
  }

  /** Restores a version at once, without approval. The audit log records the reason. */
  public CatalogChange rollbackInEmergency(long version, String reason, boolean dryRun) {
    return rollbackInEmergency(version, reason, ChangeOptions.NONE.dryRun(dryRun));
  }

  /** Does the same with options. */
  public CatalogChange rollbackInEmergency(long version, String reason, ChangeOptions options) {
    return emergency(Map.of("reason", reason, "rollback", version), options);
  }

  private CatalogChange emergency(Map<String, ?> body, ChangeOptions options) {
    return change(Request.post("/catalog/emergency").json(body), options);
  }

  private CatalogChange change(Request request, ChangeOptions options) {
    return transport.call(options.addTo(request), CatalogChange::new);
  }
}
