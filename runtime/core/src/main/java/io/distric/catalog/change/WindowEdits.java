package io.distric.catalog.change;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.diff.WindowChanges;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.Diagnostic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks what a change of the catalog does to windows and live tables. */
final class WindowEdits {

  private static final String CATALOG = "catalog";

  private WindowEdits() {}

  /** Returns a warning for each window that loses its state. */
  static List<Diagnostic> emptied(Model before, Model after, Map<ItemKey, String> files) {
    List<Diagnostic> warnings = new ArrayList<>();
    for (WindowChanges.Emptied emptied : WindowChanges.emptied(before, after)) {
      warnings.add(
          CatalogFault.WINDOW_EMPTIED.at(
              files.getOrDefault(new ItemKey(ItemKind.WINDOW, emptied.window()), CATALOG),
              emptied.span(),
              emptied.sentence(),
              emptied.changed().isEmpty()
                  ? "a rollback declares the window again, but it starts empty"
                  : "to avoid a gap, add the new window under another name, and use it when it is"
                      + " full"));
    }
    return warnings;
  }

  /** Returns a warning for each live table whose keys get another stored form. */
  static List<Diagnostic> searchedOtherwise(Model before, Model after, Map<ItemKey, String> files) {
    return after.tables().stream()
        .filter(table -> before.tables().stream().anyMatch(old -> losesRows(old, table)))
        .map(
            table ->
                CatalogFault.TABLE_NEEDS_LOAD.at(
                    files.getOrDefault(new ItemKey(ItemKind.TABLE, table.name()), CATALOG),
                    table.span(),
                    "live table '%s' does not find its present rows, because its key columns or its 'by' changed"
                        .formatted(table.name()),
                    "load it again; to avoid a gap, declare and load a table with another name"))
        .toList();
  }

  private static boolean losesRows(Table old, Table table) {
    return old.live()
        && table.live()
        && old.name().equals(table.name())
        && (changesForm(old.by(), table.by()) || movesColumns(old.keys(), table.keys()));
  }

  private static boolean changesForm(KeyMatch old, KeyMatch by) {
    return old != by && !List.of(KeyMatch.EXACT, KeyMatch.PREFIX).containsAll(List.of(old, by));
  }

  /** A stored key has only the values, so a column can get another name. */
  private static boolean movesColumns(List<String> old, List<String> keys) {
    return old.size() != keys.size()
        || keys.stream().anyMatch(it -> old.contains(it) && old.indexOf(it) != keys.indexOf(it));
  }

  static boolean isRollback(CatalogChange change) {
    return change instanceof CatalogChange.Rollback
        || change instanceof CatalogChange.RollbackItems
        || (change instanceof CatalogChange.Emergency emergency && isRollback(emergency.change()));
  }

  /** Returns a warning for each window that a rollback adds. */
  static List<Diagnostic> declaredAgain(Model before, Model after, Map<ItemKey, String> files) {
    return after.windows().stream()
        .filter(added -> before.windows().stream().noneMatch(it -> it.name().equals(added.name())))
        .map(
            added ->
                CatalogFault.WINDOW_EMPTIED.at(
                    files.getOrDefault(new ItemKey(ItemKind.WINDOW, added.name()), CATALOG),
                    added.span(),
                    "window '%s' starts empty, because it was removed".formatted(added.name()),
                    "a rollback restores the declaration of a window, but not its counts"))
        .toList();
  }

  /**
   * Returns an error for each rule that reads a removed window or live table. The name would mean a
   * field of the message, so senders could choose its value.
   */
  static List<Diagnostic> stillRead(Model before, Model after, Map<ItemKey, String> files) {
    Set<String> removed = new HashSet<>();
    before.windows().forEach(window -> removed.add(window.name()));
    before.tables().stream().filter(Table::live).forEach(table -> removed.add(table.name()));
    after.windows().forEach(window -> removed.remove(window.name()));
    after.tables().forEach(table -> removed.remove(table.name()));
    after.constants().forEach(constant -> removed.remove(constant.key()));
    after.lists().forEach(list -> removed.remove(list.key()));
    List<Diagnostic> errors = new ArrayList<>();
    for (Rule rule : removed.isEmpty() ? List.<Rule>of() : Expansion.of(after).rules()) {
      ReadPaths.of(rule).stream()
          .filter(path -> removed.contains(path.head()))
          .filter(path -> rule.lets().stream().noneMatch(let -> let.key().equals(path.head())))
          .findFirst()
          .ifPresent(
              path ->
                  errors.add(
                      CatalogFault.STILL_READ.at(
                          files.getOrDefault(new ItemKey(ItemKind.RULE, rule.id()), CATALOG),
                          path.span(),
                          "the change removes '%s', but rule '%s' reads it"
                              .formatted(path.head(), rule.id()),
                          "change or remove the rule too; to read a field of this name, write msg."
                              + path.head())));
    }
    return errors;
  }
}
