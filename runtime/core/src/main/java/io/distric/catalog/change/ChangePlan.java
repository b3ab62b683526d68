package io.distric.catalog.change;

import io.distric.access.VisibleText;
import io.distric.catalog.change.CatalogOutcome.ItemChange;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.log.Blob;
import io.distric.catalog.log.ItemNotes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.source.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A checked change that can be written to the log.
 *
 * @param edits changed items by key; empty for deleted ones
 * @param changes list of changes for the reply
 * @param model all items of the new catalog
 * @param files files that declare the items of a folder
 * @param notes new {@link ItemNotes}; empty if they stay unchanged
 * @param level the engine level of the new version
 * @param entries for an upgrade, what its files leave uncorrected
 */
public record ChangePlan(
    SortedMap<ItemKey, Optional<CatalogItem>> edits,
    List<ItemChange> changes,
    Model model,
    List<Diagnostic> warnings,
    Map<ItemKey, String> files,
    Optional<Blob> notes,
    Level level,
    List<UpgradeEntry> entries) {

  /** How a version relates to engine level 13. */
  public enum Level {
    /** It is below this level. */
    BELOW,
    /** It follows a version below this level, and so finishes the upgrade. */
    RAISED,
    /** The catalog has this level already. */
    REACHED
  }

  /** Whether the new version has engine level 13. */
  public boolean upgraded() {
    return level != Level.BELOW;
  }

  /** Returns the plan with further warnings. */
  public ChangePlan with(List<Diagnostic> further) {
    List<Diagnostic> all = Stream.concat(warnings.stream(), further.stream()).toList();
    return new ChangePlan(edits, changes, model, all, files, notes, level, entries);
  }

  /** Whether nothing has to change. */
  public boolean isEmpty() {
    return edits.isEmpty() && notes.isEmpty() && level != Level.RAISED;
  }

  /** Returns the stored item if there is exactly one. */
  public Optional<CatalogItem> only() {
    return edits.size() == 1 ? edits.values().iterator().next() : Optional.empty();
  }

  /** Describes the changes in one line. */
  public String what() {
    if (level != Level.RAISED) {
      return whatChanges();
    }
    return "finish the upgrade"
        + (changes.isEmpty() ? "" : ": " + whatChanges())
        + (entries.isEmpty() ? "" : "; accepted: " + VisibleText.of(UpgradeEntry.names(entries)));
  }

  private String whatChanges() {
    if (changes.isEmpty()) {
      // No item changes, but a changed file ends the protection that a rollback gave its items.
      return "apply changed files after a rollback";
    }
    if (changes.size() != 1) {
      return "%d items".formatted(changes.size());
    }
    ItemChange change = changes.getFirst();
    String verb =
        switch (change.type()) {
          case CREATED -> "create ";
          case UPDATED -> "update ";
          case DELETED -> "delete ";
        };
    return VisibleText.of(verb + change.key());
  }
}
