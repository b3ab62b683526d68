package io.distric.catalog.change;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.upgrade.BehaviourChange;
import io.distric.dsl.upgrade.BehaviourChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds all that an operator has to correct or accept for engine level 13. The dry run, the refusal
 * of an upgrade, the decision of a single node and {@code doctor} use this list.
 *
 * @param upgraded whether the catalog has this level already, so that only its mistakes are left
 */
public record UpgradeList(
    CatalogLanguage language, TaskTypes types, InheritedMeaning inherited, boolean upgraded) {

  /**
   * Returns the entries that a correction leaves, sorted by name. May take seconds.
   *
   * @param items passes on the stored form of each item of {@code corrected}
   */
  public List<UpgradeEntry> entries(
      Model stored, Model corrected, Consumer<Consumer<CatalogItem>> items) {
    List<UpgradeEntry> entries = new ArrayList<>();
    StoredMistakes mistakes = new StoredMistakes(corrected, language, types);
    items.accept(item -> mistakes.read(item, inherited));
    mistakes.each(
        (key, it) ->
            entries.add(
                new UpgradeEntry(key.kind().word(), key.id(), it.code(), it.message(), it.hint())));
    if (!upgraded) {
      entries.addAll(changes(stored, corrected));
    }
    return entries.stream().distinct().sorted(Comparator.comparing(UpgradeEntry::name)).toList();
  }

  /** What only the corrected items have is no change, since it has never run. */
  private static List<UpgradeEntry> changes(Model stored, Model corrected) {
    List<BehaviourChange> changes = new ArrayList<>(BehaviourChanges.in(corrected));
    if (!stored.equals(corrected)) {
      changes.retainAll(new HashSet<>(BehaviourChanges.in(stored)));
    }
    return changes.stream().map(UpgradeList::entry).toList();
  }

  private static UpgradeEntry entry(BehaviourChange it) {
    String kind = ItemKind.valueOf(it.kind().name()).word();
    return new UpgradeEntry(kind, it.id(), "", it.change(), it.remedy());
  }
}
