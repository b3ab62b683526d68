package io.distric.catalog.change;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.tasks.TaskChecker;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;

/** The {@link Mistakes} and errors in all items of a catalog. Confined to one thread. */
final class StoredMistakes {

  /** The linter reads this number of rules at once. */
  static final int LINTED_RULES_MAX = 2_000;

  /** A second copy of a longer item, which is a table or a model, may not fit into the heap. */
  private static final int READ_CHARS_MAX = 1 << 20;

  private final CatalogLanguage language;
  private final SortedMap<ItemKey, Set<Diagnostic>> byItem = new TreeMap<>();

  /** Finds the mistakes that the checker and the linter know. */
  StoredMistakes(Model model, CatalogLanguage language, TaskTypes types) {
    this.language = language;
    // Each item gets a file of its own, so that a diagnostic names its item.
    Map<ItemKey, String> files = new HashMap<>();
    Map<String, ItemKey> items = new HashMap<>();
    Declaration.each(model, (key, _) -> files.put(key, key.toString()));
    files.forEach((key, file) -> items.put(file, key));
    List<Diagnostic> found = new ArrayList<>(language.check(model, files, types.described()));
    found.removeIf(CatalogFault::isWrongResult);
    if (!CatalogFault.anyError(found)) {
      List<List<Rule>> batches =
          model.rules().stream().gather(Gatherers.windowFixed(LINTED_RULES_MAX)).toList();
      for (List<Rule> rules : batches.isEmpty() ? List.of(List.<Rule>of()) : batches) {
        found.addAll(language.lint(model, rules, files));
      }
    }
    for (Workflow workflow : model.workflows()) {
      String file = new ItemKey(ItemKind.WORKFLOW, workflow.id()).toString();
      found.addAll(TaskChecker.check(workflow, types, file));
    }
    for (Diagnostic each : found) {
      ItemKey key = items.get(each.file());
      if (key != null) {
        add(key, each);
      }
    }
  }

  /** Adds the mistakes that only the reader finds in an item. */
  void read(CatalogItem item, InheritedMeaning inherited) {
    if (item.key().kind() != ItemKind.DESCRIPTOR && item.content().length() <= READ_CHARS_MAX) {
      DeclaredItems.reread(List.of(item), inherited, language)
          .diagnostics()
          .forEach(found -> add(item.key(), found));
    }
  }

  private void add(ItemKey key, Diagnostic found) {
    if (Mistakes.asError(found).severity() == Severity.ERROR) {
      byItem.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(found);
    }
  }

  /** Whether an item has a mistake of this kind. Its words can depend on other items. */
  boolean has(ItemKey key, Diagnostic like) {
    return byItem.getOrDefault(key, Set.of()).stream()
        .anyMatch(it -> it.code().equals(like.code()));
  }

  boolean isEmpty() {
    return byItem.isEmpty();
  }

  void each(BiConsumer<ItemKey, Diagnostic> taker) {
    byItem.forEach((key, all) -> all.forEach(found -> taker.accept(key, found)));
  }
}
