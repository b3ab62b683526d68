package io.distric.catalog.change.running;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.RefusedException;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import io.distric.workflow.state.views.OpenVersion;
import java.util.ArrayList;
import java.util.List;

/** Finds the workflows whose used keys of {@code once} would not stop a second start any more. */
record LostKeys(Comparison change, RunningWork work) {

  List<Diagnostic> find() throws RefusedException {
    List<Diagnostic> effects = new ArrayList<>();
    for (Workflow old : change.before().workflows()) {
      Workflow next = isOnce(old) ? change.newest(old.id()).orElse(null) : null;
      if (next != null && (!isOnce(next) || !old.key().equals(next.key()))) {
        long keys = work.usedKeys(old.id()) + openInstances(old.id());
        if (keys > 0) {
          effects.add(describe(next, keys));
        }
      }
    }
    return effects;
  }

  private long openInstances(String workflow) throws RefusedException {
    return work.versions().stream()
        .filter(it -> it.workflow().id().equals(workflow))
        .mapToLong(OpenVersion::instances)
        .sum();
  }

  private Diagnostic describe(Workflow next, long keys) {
    ItemKey item = new ItemKey(ItemKind.WORKFLOW, next.id());
    return change.at(
        CatalogFault.KEYS_UNKNOWN,
        item,
        next.span(),
        "%s %s, so the starts of up to %s can run again"
            .formatted(
                item,
                isOnce(next) ? "has another key" : "loses once",
                Comparison.count(keys, "used key")),
        "accept it if the key keeps its values, or if no sender repeats these starts; the used keys"
            + " stay for their time, and count again after a rollback");
  }

  private static boolean isOnce(Workflow workflow) {
    return workflow.keyOptions().once().isPresent();
  }
}
