package io.distric.catalog;

import io.distric.access.Proposal;
import io.distric.catalog.change.ProposedEdits;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.change.UpgradeList;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogVersion;
import io.distric.catalog.log.CatalogView;
import io.distric.catalog.log.DescriptorItem;
import io.distric.catalog.log.Manifest;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Queries on one state of the catalog. Immutable. Answers may take some time. */
public final class CatalogQueries {

  private static final int PRINTED_CHARS_MAX = 1 << 20;

  private final CatalogView view;
  private final CatalogLanguage language;
  private final CatalogLoader loader;

  CatalogQueries(CatalogView view, CatalogLanguage language, CatalogLoader loader) {
    this.loader = loader;
    this.view = view;
    this.language = language;
  }

  /** Returns the active version, or 0 if there is none. */
  public long catalogVersion() {
    return view.current();
  }

  /** Returns the stored versions in ascending order. */
  public List<CatalogVersion> versions() {
    return view.versions();
  }

  /** Returns a stored version. */
  public Optional<CatalogVersion> version(long number) {
    return view.version(number);
  }

  /** Returns an item of the active version. */
  public Optional<CatalogItem> find(ItemKey key) {
    return CatalogItems.current(view).find(key);
  }

  /** Returns an item of a stored version. */
  public Optional<CatalogItem> find(ItemKey key, long number) {
    return view.version(number).flatMap(it -> new CatalogItems(view, view.manifest(it)).find(key));
  }

  /** Prints an item in the rule language. Null if it is too large for this. */
  public @Nullable String inRuleLanguage(CatalogItem item) {
    return inRuleLanguage(language.join(List.of(item)));
  }

  /** Does the same for a JSON text with stored items. */
  public @Nullable String inRuleLanguage(String items) {
    return items.length() > PRINTED_CHARS_MAX
        ? null
        : LanguagePrinter.print(language.read(new SourceText("catalog.json", items)).model());
  }

  /** Returns active items with ids after {@code after}, in order. */
  public List<CatalogItem> page(ItemKind kind, String after, int limit) {
    return CatalogItems.current(view).page(kind, after, limit);
  }

  /** Returns the active rules that a filter selects, with ids after {@code after}, in order. */
  public List<CatalogItem> rules(RuleFilter filter, String after, int limit) {
    if (filter.equals(RuleFilter.ALL)) {
      return page(ItemKind.RULE, after, limit);
    }
    CatalogItems items = CatalogItems.current(view);
    return RulesById.of(loader.model(view).rules()).stream()
        .filter(rule -> rule.id().compareTo(after) > 0 && filter.selects(rule))
        .flatMap(rule -> items.find(new ItemKey(ItemKind.RULE, rule.id())).stream())
        .filter(filter::isIn)
        .limit(limit)
        .toList();
  }

  /**
   * Passes the items that differ between two stored versions to a consumer, in the order of their
   * keys. Version 0 is the empty catalog.
   */
  public void eachDifference(long from, long to, Consumer<ItemDifference> taker) {
    ItemDifference.each(view, manifest(from), manifest(to), taker);
  }

  private Manifest manifest(long number) {
    return number == 0 ? Manifest.EMPTY : view.manifest(view.version(number).orElseThrow());
  }

  /** Compares the content of a proposal with the active version. */
  public ProposalDifference difference(Proposal proposal) {
    CatalogItems current = CatalogItems.current(view);
    // A proposal to end the approval of changes does not change any items.
    if (proposal.content().length == 0) {
      String nothing = language.join(List.of());
      return new ProposalDifference(nothing, nothing, Map.of(), List.of(), Map.of());
    }
    ProposedEdits proposed = ProposedEdits.decode(proposal.content());
    List<CatalogItem> before =
        proposed.edits().stream().flatMap(edit -> current.find(edit.key()).stream()).toList();
    return new ProposalDifference(
        language.join(before),
        language.join(proposed.items()),
        descriptors(proposed, current),
        proposed.outdated(current),
        proposed.items().stream()
            .collect(Collectors.toMap(CatalogItem::key, loader.inherited()::of)));
  }

  private static Map<String, String> descriptors(ProposedEdits proposed, CatalogItems current) {
    Map<String, String> changes = new LinkedHashMap<>();
    for (ProposedEdits.Edit edit : proposed.edits()) {
      if (edit.key().kind() == ItemKind.DESCRIPTOR) {
        String change = current.find(edit.key()).isPresent() ? "changed" : "added";
        changes.put(edit.key().id(), edit.item().isPresent() ? change : "removed");
      }
    }
    return changes;
  }

  /** Returns the descriptor sets of a version, without their bytes. */
  public List<CatalogItem> descriptors(long number) {
    return view.version(number).stream()
        .map(version -> new CatalogItems(view, view.manifest(version)))
        .flatMap(items -> items.page(ItemKind.DESCRIPTOR, "", Integer.MAX_VALUE).stream())
        .map(DescriptorItem::brief)
        .toList();
  }

  /**
   * Returns the items of a version that do not inherit their meaning, in the order of their keys.
   */
  public Map<ItemKey, Meaning> ownMeanings(long number) {
    Map<ItemKey, Meaning> meanings = new LinkedHashMap<>();
    if (!loader.inherited().isCurrent()) {
      new CatalogItems(view, manifest(number))
          .each(item -> item.meaning().ifPresent(own -> meanings.put(item.key(), own)));
    }
    return meanings;
  }

  /** Reads the declarations of a version; empty if it is not stored. */
  public Optional<Model> model(long number) {
    return view.version(number).map(it -> loader.read(new CatalogItems(view, view.manifest(it))));
  }

  /** Returns all items of a version as one JSON text, which can be applied as a bundle. */
  public Optional<String> content(long number) {
    return view.version(number)
        .map(
            version -> {
              List<CatalogItem> items = new ArrayList<>();
              new CatalogItems(view, view.manifest(version)).each(items::add);
              return language.join(items);
            });
  }

  /** Whether the catalog has had engine level 13 since its first version, if it has one. */
  public boolean wasCreatedUpgraded() {
    return view.current() == 0 || (view.version(1).isPresent() && hasOnlyUpgradedVersions());
  }

  /** Whether all versions that a rollback can restore have engine level 13. */
  public boolean hasOnlyUpgradedVersions() {
    return view.current() == 0 || view.manifest(view.versions().getFirst()).upgraded();
  }

  /** Returns the mistakes of all items, and what the upgrade will change. May take seconds. */
  public List<UpgradeEntry> upgradeEntries(TaskTypes types) {
    Model model = loader.model(view);
    return new UpgradeList(language, types, loader.inherited(), view.manifest().upgraded())
        .entries(model, model, CatalogItems.current(view)::each);
  }
}
