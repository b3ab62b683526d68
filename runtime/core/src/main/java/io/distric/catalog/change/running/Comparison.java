package io.distric.catalog.change.running;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.log.CatalogItems;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A catalog before and after a change.
 *
 * @param stored the items of {@code before}
 * @param edited the items that the change creates, updates or deletes
 * @param files the files that declare the items of the change
 */
public record Comparison(
    Model before,
    Model after,
    CatalogItems stored,
    Set<ItemKey> edited,
    Map<ItemKey, String> files) {

  /** The file of an effect that has no place in the files of the change. */
  public static final String CATALOG = "catalog";

  /**
   * Returns a warning for each thing that the change would strand, lose or double. Asks for the
   * running work only if the change could affect it.
   *
   * @param now current time in milliseconds since the epoch
   */
  public List<Diagnostic> effects(RunningWork work, long now) throws RefusedException {
    List<Diagnostic> effects = new ArrayList<>(new StrandedInstances(this).find(work));
    effects.addAll(new LostFacts(this, work).find());
    effects.addAll(new LostKeys(this, work).find());
    effects.addAll(new ScheduleGaps(this, work, now).find());
    return effects;
  }

  Stream<String> edited(ItemKind kind) {
    return edited.stream().filter(key -> key.kind() == kind).map(ItemKey::id);
  }

  /** Returns whether the change updates or deletes an item of one of some kinds. */
  boolean replaces(ItemKind... kinds) {
    List<ItemKind> wanted = List.of(kinds);
    return edited.stream().anyMatch(key -> wanted.contains(key.kind()) && stored.contains(key));
  }

  Optional<Workflow> newest(String workflow) {
    return after.workflows().stream().filter(it -> it.id().equals(workflow)).findFirst();
  }

  Diagnostic at(CatalogFault fault, ItemKey item, Span span, String message, String hint) {
    String file = files.get(item);
    return file == null
        ? fault.at(CATALOG, Span.NONE, message, hint)
        : fault.at(file, span, message, hint);
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
