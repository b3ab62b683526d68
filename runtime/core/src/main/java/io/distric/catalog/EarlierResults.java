package io.distric.catalog;

import io.distric.catalog.change.EarlierResult;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.compile.RuleChange;
import io.distric.dsl.meaning.Meaning;
import io.distric.telemetry.Health;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The active items whose results would differ with today's meaning. If only rules have changed, the
 * others are not searched again. One thread updates; any thread reads.
 */
final class EarlierResults {

  private static final Logger LOG = LoggerFactory.getLogger(EarlierResults.class);
  private static final int SHOWN_MAX = 20;

  private volatile List<EarlierResult> found = List.of();

  /** The model of the last search. */
  private Model searched = Model.EMPTY;

  private boolean hasListedDecisions;

  void update(ActiveCatalog active, InheritedMeaning inherited) {
    if (inherited.isCurrent() || active.version() == 0) {
      return;
    }
    if (!hasListedDecisions) {
      hasListedDecisions = true;
      listDecisions(active);
    }
    Model model = active.model();
    SortedMap<ItemKey, EarlierResult> next = new TreeMap<>();
    Model fresh = model;
    if (model.withRules(List.of()).equals(searched.withRules(List.of()))) {
      RuleChange change = RuleChange.between(searched, model);
      found.forEach(it -> next.put(it.key(), it));
      Stream.concat(change.removed().stream(), change.changed().stream().map(Rule::id))
          .forEach(id -> next.remove(new ItemKey(ItemKind.RULE, id)));
      fresh = Model.EMPTY.withRules(change.changed());
    }
    Map<ItemKey, Declaration> items = new LinkedHashMap<>();
    Declaration.each(fresh, items::put);
    EarlierResult.among(items, model, active.meanings().get())
        .forEach(it -> next.put(it.key(), it));
    List<EarlierResult> known = found;
    found = List.copyOf(next.values());
    searched = model;
    if (known.isEmpty() && !found.isEmpty()) {
      LOG.info(
          "Items of the catalog that keep the results of an earlier release: {}. 'distric doctor'"
              + " lists them",
          found.size());
    }
  }

  /** An earlier meaning keeps the engine of a DMN file, but not the details of its release. */
  private static void listDecisions(ActiveCatalog active) {
    Function<ItemKey, Meaning> meanings = active.meanings().get();
    List<String> names =
        active.model().decisions().stream()
            .filter(it -> it.dmn().filter(source -> source.engine().isEmpty()).isPresent())
            .map(Decision::name)
            .filter(name -> meanings.apply(new ItemKey(ItemKind.DECISION, name)) != Meaning.CURRENT)
            .toList();
    if (!names.isEmpty()) {
      LOG.warn(
          "A preview has stored the DMN decisions {}. In a few cases, their results differ from"
              + " those of that preview; see 'The meaning of stored items' in the manual. Check"
              + " them, and then name their engines or run 'distric catalog adopt'",
          names);
    }
  }

  int size() {
    return found.size();
  }

  /** Adds a line for each of the first items to the detail of a health check. */
  Health.Result addTo(Health.Result health) {
    if (!health.up() || found.isEmpty()) {
      return health;
    }
    String lines =
        found.stream()
            .limit(SHOWN_MAX)
            .map(it -> "  " + it.message())
            .collect(Collectors.joining("\n"));
    return new Health.Result(
        true,
        health.detail() + "\n" + lines,
        Map.of(EarlierResult.STATE_PART, health.detail(), EarlierResult.ITEMS_PART, lines));
  }
}
