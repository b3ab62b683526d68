package io.distric.catalog.change;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the workflows that get {@code once}, which misses the keys of their ended instances. */
final class KeyEdits {

  private KeyEdits() {}

  static List<Diagnostic> warnings(Model before, Model after, Map<ItemKey, String> files) {
    Map<String, Workflow> earlier = new HashMap<>();
    before.workflows().forEach(it -> earlier.put(it.id(), it));
    List<Diagnostic> warnings = new ArrayList<>();
    for (Workflow workflow : after.workflows()) {
      Workflow old = earlier.getOrDefault(workflow.id(), workflow);
      if (!isOnce(old) && isOnce(workflow)) {
        ItemKey item = new ItemKey(ItemKind.WORKFLOW, workflow.id());
        warnings.add(
            CatalogFault.KEYS_UNKNOWN.at(
                files.getOrDefault(item, "catalog"),
                workflow.span(),
                item
                    + " has kept no keys before this version, so the repetition of an earlier start"
                    + " can run again",
                "its open instances and dead letters keep the business keys that they have; check"
                    + " whether senders can still repeat the starts of ended ones"));
      }
    }
    return warnings;
  }

  private static boolean isOnce(Workflow workflow) {
    return workflow.keyOptions().once().isPresent();
  }
}
