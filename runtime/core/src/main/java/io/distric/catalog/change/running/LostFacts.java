package io.distric.catalog.change.running;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.RefusedException;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Table;
import io.distric.dsl.diff.WindowChanges;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the windows that lose their counts, and the live tables that lose their rows. */
record LostFacts(Comparison change, RunningWork work) {

  List<Diagnostic> find() throws RefusedException {
    List<Diagnostic> effects = new ArrayList<>();
    for (WindowChanges.Emptied emptied : WindowChanges.emptied(change.before(), change.after())) {
      long keys = work.keys(storedId(emptied.window()));
      if (keys > 0) {
        effects.add(window(emptied, keys));
      }
    }
    for (Table old : change.before().tables()) {
      Optional<Table> next = LostItems.liveTable(change.after(), old.name());
      boolean loses = old.live() && next.map(it -> searchesOtherwise(old, it)).orElse(true);
      long rows = loses ? work.rows(old.name()) : 0;
      if (rows > 0) {
        effects.add(table(old.name(), next, rows));
      }
    }
    return effects;
  }

  private long storedId(String window) {
    return WindowDefinition.all(change.before()).stream()
        .filter(it -> it.name().equals(window))
        .mapToLong(it -> it.codec().shape().id())
        .findFirst()
        .orElseThrow();
  }

  private Diagnostic window(WindowChanges.Emptied emptied, long keys) {
    String what =
        emptied.changed().isEmpty()
            ? "window '" + emptied.window() + "' is removed"
            : emptied.sentence();
    return change.at(
        CatalogFault.WINDOW_EMPTIED,
        new ItemKey(ItemKind.WINDOW, emptied.window()),
        emptied.span(),
        "%s: it loses the counts of %s".formatted(what, Comparison.count(keys, "key")),
        emptied.changed().isEmpty()
            ? "a rollback declares the window again, but it starts empty"
            : "to avoid a gap, add the new window under another name, and use it when it is full");
  }

  private Diagnostic table(String name, Optional<Table> next, long rows) {
    return change.at(
        CatalogFault.TABLE_NEEDS_LOAD,
        new ItemKey(ItemKind.TABLE, name),
        next.map(Table::span).orElse(Span.NONE),
        "rules do not find the %s of live table '%s', because %s"
            .formatted(
                Comparison.count(rows, "row"),
                name,
                next.isPresent() ? "its key columns or its 'by' changed" : "it is removed"),
        "to avoid a gap, first declare and load a table with another name");
  }

  private static boolean searchesOtherwise(Table old, Table next) {
    return changesForm(old.by(), next.by()) || movesColumns(old.keys(), next.keys());
  }

  private static boolean changesForm(KeyMatch old, KeyMatch by) {
    return old != by && !List.of(KeyMatch.EXACT, KeyMatch.PREFIX).containsAll(List.of(old, by));
  }

  /** A stored key has only the values, so a column can get another name. */
  private static boolean movesColumns(List<String> old, List<String> keys) {
    return old.size() != keys.size()
        || keys.stream().anyMatch(it -> old.contains(it) && old.indexOf(it) != keys.indexOf(it));
  }
}
