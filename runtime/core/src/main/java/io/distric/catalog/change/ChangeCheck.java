package io.distric.catalog.change;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.tasks.IsolationSupport;
import io.distric.catalog.tasks.TaskChecker;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the catalog that a change would make.
 *
 * @param files the files that declare the items
 */
record ChangeCheck(
    Model baseModel,
    DeclaredItems declared,
    ItemEdits edits,
    Map<ItemKey, String> files,
    CatalogLanguage language,
    TaskTypes types) {

  /** Returns all items of the new catalog, and adds the warnings about them to a list. */
  Model checked(CatalogChange change, List<Diagnostic> diagnostics) throws RefusedException {
    // Unchanged items are replaced too, because their positions in the files may have changed.
    Model model = patched(declared.declarations());
    List<Diagnostic> found = new ArrayList<>();
    for (Diagnostic fault : language.check(model, files, types.described())) {
      if (!CatalogFault.isWrongResult(fault)) {
        found.add(fault);
      } else {
        boolean isUnchanged =
            declared.at(fault).filter(key -> !edits.changesContent(key)).isPresent();
        diagnostics.add(isUpload(change) && !isUnchanged ? fault : CatalogFault.asWarning(fault));
      }
    }
    diagnostics.addAll(CatalogFault.anyError(found) ? withoutOldErrors(found) : found);
    declared
        .declarations()
        .forEach(
            (key, declaration) -> {
              if (declaration instanceof Declaration.OfItem(Workflow workflow)) {
                checkTasks(key, workflow, diagnostics);
                diagnostics.addAll(new IsolationSupport(types, declared.file(key)).check(workflow));
              } else if (declaration instanceof Declaration.OfItem(Rule rule)) {
                diagnostics.addAll(
                    new IsolationSupport(types, declared.file(key)).check(rule, model));
              }
            });
    RefusedException.ifErrors(diagnostics);
    diagnostics.addAll(KeyEdits.warnings(baseModel, model, files));
    checkWindows(change, model, diagnostics);
    return model;
  }

  /** Other changes bring files that an earlier release may have accepted, and must still load. */
  private static boolean isUpload(CatalogChange change) {
    return change instanceof CatalogChange.Emergency emergency
        ? isUpload(emergency.change())
        : change instanceof CatalogChange.Put || change instanceof CatalogChange.Bundle;
  }

  private void checkWindows(CatalogChange change, Model model, List<Diagnostic> diagnostics)
      throws RefusedException {
    if (WindowEdits.isRollback(change)) {
      diagnostics.addAll(WindowEdits.declaredAgain(baseModel, model, files));
    }
    // In a whole earlier version, such a name had the meaning that its rules expect.
    if (!(change instanceof CatalogChange.Rollback)) {
      diagnostics.addAll(WindowEdits.stillRead(baseModel, model, files));
      RefusedException.ifErrors(diagnostics);
    }
  }

  private void checkTasks(ItemKey key, Workflow workflow, List<Diagnostic> diagnostics) {
    boolean edited = edits.changesContent(key);
    for (Diagnostic found : TaskChecker.check(workflow, types, declared.file(key))) {
      diagnostics.add(edited ? found : CatalogFault.asWarning(found));
    }
  }

  Model patched(Map<ItemKey, Declaration> changed) {
    Set<ItemKey> removed = new HashSet<>();
    edits
        .byKey()
        .forEach(
            (key, edit) -> {
              if (edit.isEmpty()) {
                removed.add(key);
              }
            });
    return Declaration.patched(baseModel, changed, removed);
  }

  /**
   * Turns errors of unchanged items into warnings. An older release may have accepted items that
   * this release rejects, and they must not block the editing of others.
   */
  private List<Diagnostic> withoutOldErrors(List<Diagnostic> found) {
    Set<Diagnostic> old = new HashSet<>(language.check(baseModel, Map.of()));
    if (!CatalogFault.anyError(old)) {
      return found;
    }
    // Leave out unchanged items of changed files: at new positions, their errors would look new.
    Map<ItemKey, Declaration> edited = new TreeMap<>(declared.declarations());
    edited.keySet().retainAll(edits.byKey().keySet());
    Map<ItemKey, String> places = new HashMap<>(files);
    places.keySet().retainAll(edited.keySet());
    List<Diagnostic> fresh = new ArrayList<>(language.check(patched(edited), places));
    fresh.removeAll(old);
    fresh.removeIf(CatalogFault::isWrongResult);
    boolean refused = CatalogFault.anyError(fresh);
    return found.stream()
        .map(fault -> refused && !old.contains(fault) ? fault : CatalogFault.asWarning(fault))
        .toList();
  }
}
