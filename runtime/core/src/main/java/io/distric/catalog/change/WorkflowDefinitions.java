package io.distric.catalog.change;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogItems;
import io.distric.command.Entry;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates the definitions of workflows for the engine. A definition contains the constants that the
 * workflow reads, so the workflow gets a new version when one of them changes.
 */
public final class WorkflowDefinitions {
  private static final Set<ItemKind> PARTS_OF_CONSTANTS =
      Set.of(ItemKind.CONSTANT, ItemKind.LIST, ItemKind.MACRO);

  private WorkflowDefinitions() {}

  /** Returns the definitions by the ids of the workflows. The model has the same items. */
  public static Map<String, Entry.Definition> of(
      CatalogItems items, Model model, CatalogLanguage language) {
    WorkflowConstants search = new WorkflowConstants(model);
    Map<String, List<Expr.Entry>> constants = new HashMap<>();
    model.workflows().forEach(workflow -> constants.put(workflow.id(), search.of(workflow)));
    Map<String, Entry.Definition> definitions = new HashMap<>();
    for (CatalogItem item : items.page(ItemKind.WORKFLOW, "", Integer.MAX_VALUE)) {
      String id = item.key().id();
      List<CatalogItem> parts = new ArrayList<>(List.of(item));
      language
          .print(Model.EMPTY.withConstants(constants.getOrDefault(id, List.of())))
          .forEach((key, content) -> parts.add(new CatalogItem(key, 0, "", 0, 0, content)));
      String json = language.source(parts).text();
      definitions.put(id, Entry.Definition.of(id, item.version(), json, item.meaning()));
    }
    return definitions;
  }

  /** Adds a new version of each workflow whose constants a change of the catalog affects. */
  static void renewIfConstantsDiffer(Model before, Model after, ItemEdits edits) {
    if (edits.byKey().keySet().stream().noneMatch(key -> PARTS_OF_CONSTANTS.contains(key.kind()))) {
      return;
    }
    WorkflowConstants old = new WorkflowConstants(before);
    WorkflowConstants current = new WorkflowConstants(after);
    for (Workflow workflow : after.workflows()) {
      if (!old.of(workflow).equals(current.of(workflow))) {
        edits.renew(new ItemKey(ItemKind.WORKFLOW, workflow.id()));
      }
    }
  }
}
