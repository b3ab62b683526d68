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

/** Finds changes of the catalog after which {@code once} misses the keys of earlier instances. */
final class KeyEdits {

  private KeyEdits() {}

  static List<Diagnostic> warnings(Model before, Model after, Map<ItemKey, String> files) {
    Map<String, Workflow> earlier = new HashMap<>();
    before.workflows().forEach(it -> earlier.put(it.id(), it));
    List<Diagnostic> warnings = new ArrayList<>();
    for (Workflow workflow : after.workflows()) {
      Workflow old = earlier.getOrDefault(workflow.id(), workflow);
      if (isOnce(old) != isOnce(workflow) || (isOnce(old) && !old.key().equals(workflow.key()))) {
        ItemKey item = new ItemKey(ItemKind.WORKFLOW, workflow.id());
        warnings.add(
            CatalogFault.KEYS_UNKNOWN.at(
                files.getOrDefault(item, "catalog"),
                workflow.span(),
                "%s %s, so the repetition of an earlier start can run again"
                    .formatted(item, change(old, workflow)),
                hint(old)));
      }
    }
    return warnings;
  }

  private static String change(Workflow old, Workflow workflow) {
    if (!isOnce(old)) {
      return "has kept no keys before this version";
    }
    return isOnce(workflow) ? "has another key" : "loses once";
  }

  private static String hint(Workflow old) {
    if (isOnce(old)) {
      return "the used keys stay for their time, and count again after a rollback";
    }
    return "its open instances and dead letters keep the business keys that they have; check"
        + " whether senders can still repeat the starts of ended ones";
  }

  private static boolean isOnce(Workflow workflow) {
    return workflow.keyOptions().once().isPresent();
  }
}
