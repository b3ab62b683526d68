package io.distric.catalog.change;

import io.distric.access.Proposal;
import io.distric.api.Problem;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.dsl.source.Diagnostic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of a catalog change. */
public sealed interface CatalogOutcome {

  /**
   * The change was applied, or was not necessary.
   *
   * @param catalogVersion active version on this node; unchanged if no change was necessary
   * @param changes changed items by key; empty if nothing changed
   * @param stored the stored item, if there is exactly one
   * @param dryRun whether the change was only simulated
   * @param upgraded whether the catalog had engine level 13 before the change
   * @param entries for an upgrade, what its files leave uncorrected
   */
  record Done(
      long catalogVersion,
      List<ItemChange> changes,
      List<Diagnostic> warnings,
      Optional<CatalogItem> stored,
      boolean dryRun,
      boolean upgraded,
      List<UpgradeEntry> entries)
      implements CatalogOutcome {
    public Done {
      changes = List.copyOf(changes);
      warnings = List.copyOf(warnings);
      entries = List.copyOf(entries);
    }

    /** Returns this outcome with further warnings. */
    public Done with(List<Diagnostic> further) {
      List<Diagnostic> all = Stream.concat(warnings.stream(), further.stream()).toList();
      return new Done(catalogVersion, changes, all, stored, dryRun, upgraded, entries);
    }
  }

  /**
   * The change waits for the approval of a second person.
   *
   * @param change what its approval would do; nothing has changed yet
   */
  record Waiting(Proposal proposal, Done change) implements CatalogOutcome {}

  /**
   * The change was rejected. The catalog is unchanged, unless the problem says that the outcome is
   * unknown.
   */
  record Refused(Problem problem) implements CatalogOutcome {}

  /**
   * A changed item.
   *
   * @param version new version of the item; for a deleted item, its last version
   */
  record ItemChange(ItemKey key, ChangeType type, long version) {}

  /** Type of a change. */
  enum ChangeType {
    /** The item was created. */
    CREATED,
    /** The content of the item changed. */
    UPDATED,
    /** The item was deleted. */
    DELETED
  }
}
