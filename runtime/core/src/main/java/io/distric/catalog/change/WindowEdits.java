package io.distric.catalog.change;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.Diagnostic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the windows and live tables that a change of the catalog removes or restores. */
final class WindowEdits {

  private static final String CATALOG = "catalog";

  private WindowEdits() {}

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
