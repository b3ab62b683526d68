package io.distric.catalog.log;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.log.Manifest.Chunk;
import io.distric.dsl.ast.Model;
import io.distric.dsl.read.ReadResult;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the stored items of catalog versions. It knows the model of one version, and parses only
 * the items in which another version differs from that one. Immutable.
 *
 * @param view state of the catalog in which the known version is the newest
 * @param model items of the known version
 * @param inherited the meaning of the items that have none of their own
 */
public record VersionReader(
    CatalogLanguage language, CatalogView view, Model model, InheritedMeaning inherited) {

  /** Returns a reader that knows no items. */
  public static VersionReader empty(CatalogLanguage language) {
    return new VersionReader(language, CatalogView.EMPTY, Model.EMPTY, InheritedMeaning.NONE);
  }

  /** Returns a reader with a meaning. It must not change after the first item has been read. */
  public VersionReader with(InheritedMeaning meaning) {
    return new VersionReader(language, view, model, meaning);
  }

  /** Returns the model of a version. It shares all unchanged items with the known one. */
  public Model read(CatalogItems wanted) {
    CatalogItems known = CatalogItems.current(view);
    Map<ItemKey, Declaration> changed = new LinkedHashMap<>();
    // Reads one chunk at a time, so that the whole text is never in memory.
    for (Chunk chunk : wanted.manifest().without(known.manifest())) {
      List<CatalogItem> items =
          wanted.items(chunk).stream().filter(item -> isChanged(item, known)).toList();
      Declaration.each(parse(items), changed::put);
      for (CatalogItem item : items) {
        changed.computeIfPresent(item.key(), (_, read) -> read.with(inherited.of(item)));
      }
    }
    Set<ItemKey> removed = new HashSet<>();
    for (Chunk chunk : known.manifest().without(wanted.manifest())) {
      known.keys(chunk).stream().filter(key -> !wanted.contains(key)).forEach(removed::add);
    }
    return Declaration.patched(model, changed, removed);
  }

  private static boolean isChanged(CatalogItem item, CatalogItems known) {
    // A large item is alone in its chunk, so it has changed if its chunk has.
    return LargeItems.isLarge(item) || known.find(item.key()).filter(item::hasResultsOf).isEmpty();
  }

  private Model parse(List<CatalogItem> items) {
    ReadResult reading = language.read(language.source(items));
    try {
      RefusedException.ifErrors(reading.diagnostics());
    } catch (RefusedException e) {
      throw new IllegalStateException(
          "this release does not accept the stored rules: " + e.getMessage(), e);
    }
    return reading.model();
  }
}
