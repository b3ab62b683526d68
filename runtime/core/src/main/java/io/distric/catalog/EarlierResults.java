package io.distric.catalog;

import io.distric.catalog.change.EarlierResult;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.telemetry.Health;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The active items whose results would differ with today's meaning. The search takes time in
 * proportion to the catalog, so it follows the activation. One thread updates; any thread reads.
 */
final class EarlierResults {

  private static final Logger LOG = LoggerFactory.getLogger(EarlierResults.class);
  private static final int SHOWN_MAX = 20;

  private volatile List<EarlierResult> found = List.of();

  void update(ActiveCatalog active, InheritedMeaning inherited) {
    Map<ItemKey, Declaration> all = new LinkedHashMap<>();
    if (!inherited.isCurrent()) {
      Declaration.each(active.model(), all::put);
    }
    List<EarlierResult> known = found;
    found =
        all.isEmpty()
            ? List.of()
            : EarlierResult.among(all, active.model(), active.meanings().get());
    if (known.isEmpty() && !found.isEmpty()) {
      LOG.info(
          "Items of the catalog that keep the results of an earlier release: {}. 'distric doctor'"
              + " lists them",
          found.size());
    }
  }

  int size() {
    return found.size();
  }

  /** Adds a line for each of the first items to the detail of a health check. */
  Health.Result addTo(Health.Result health) {
    String lines =
        found.stream()
            .limit(SHOWN_MAX)
            .map(it -> "\n  " + it.message())
            .collect(Collectors.joining());
    return health.up() ? Health.Result.ok(health.detail() + lines) : health;
  }
}
