package io.distric.catalog.change;

import io.distric.catalog.item.ItemKey;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** A requested change of the catalog. */
public sealed interface CatalogChange {

  /** Expected version that accepts any existing version. */
  long ANY_VERSION = -1;

  /**
   * Create or replace one item.
   *
   * @param key kind and id from the path of the request; the id is empty only with {@code create}
   * @param source text that declares exactly this item
   * @param create whether to reject the change if the item exists
   * @param expected required current version of the item, if any
   */
  record Put(ItemKey key, SourceText source, boolean create, OptionalLong expected)
      implements CatalogChange {}

  /**
   * Delete one item.
   *
   * @param expected required current version of the item, if any
   */
  record Delete(ItemKey key, OptionalLong expected) implements CatalogChange {}

  /**
   * Create or replace all items that some texts declare, in one step.
   *
   * @param prune whether to delete items that were created through the API and are not in the texts
   * @param expected required current version of the catalog, if any
   */
  record Bundle(List<SourceText> sources, boolean prune, OptionalLong expected)
      implements CatalogChange {
    public Bundle {
      sources = List.copyOf(sources);
    }
  }

  /**
   * Replace the items of a folder by those that its files declare.
   *
   * @param sources all files of the folder
   * @param hashes hash of each file's content, by file name
   */
  record Folder(String name, List<SourceText> sources, Map<String, String> hashes)
      implements CatalogChange {

    /** Begins a comment that accepts effects. The version that the change replaces follows. */
    static final String ACCEPTANCE = "accept-effects: ";

    public Folder {
      sources = List.copyOf(sources);
      hashes = Map.copyOf(hashes);
    }

    /**
     * Returns the names of empty files. They may have been truncated, or are about to be written.
     */
    List<String> emptyFiles() {
      return sources.stream().filter(Folder::isEmpty).map(SourceText::name).toList();
    }

    /** Whether a file accepts the effects of the change that follows a version of the catalog. */
    boolean accepts(long version) {
      Pattern comment = Pattern.compile("(?m)^\\h*(#|//) *" + ACCEPTANCE + version + "\\h*$");
      return sources.stream()
          .map(SourceText::text)
          .anyMatch(text -> text.contains(ACCEPTANCE) && comment.matcher(text).find());
    }

    static boolean isEmpty(SourceText source) {
      return source.text().isBlank();
    }

    /** Creates the change and calculates the hashes. */
    public Folder(String name, List<SourceText> sources) {
      this(name, sources, SourceHash.byName(sources));
    }
  }

  /**
   * Restore the content of an earlier version as a new version.
   *
   * @param to version to restore
   * @param expected required current version of the catalog, if any
   */
  record Rollback(long to, OptionalLong expected) implements Reversal {
    /** Restores a version without a condition. */
    public Rollback(long to) {
      this(to, OptionalLong.empty());
    }
  }

  /**
   * Restore some items as they were in an earlier version. Deletes those that it does not have.
   *
   * @param to version that has the wanted content
   * @param expected required current version of the catalog, if any
   */
  record RollbackItems(long to, List<ItemKey> items, OptionalLong expected) implements Reversal {

    public RollbackItems {
      items = items.stream().distinct().sorted().toList();
    }
  }

  /**
   * Disable rules, so that they match no messages. A rule of a watched folder stays disabled until
   * its file changes.
   */
  record Disable(List<String> rules) implements Reversal {
    public Disable {
      rules = List.copyOf(rules);
    }
  }

  /**
   * Give items today's meaning.
   *
   * @param items empty for all items
   * @param expected required current version of the catalog, if any
   */
  record Adopt(List<ItemKey> items, OptionalLong expected) implements CatalogChange {
    public Adopt {
      items = items.stream().distinct().sorted().toList();
    }
  }

  /**
   * Give the catalog engine level 13, and apply corrected files in the same version.
   *
   * @param sources can also declare items of a watched folder
   * @param accepted names or ids of the entries that may stay uncorrected
   */
  record Upgrade(List<SourceText> sources, Set<String> accepted, boolean acceptsAll)
      implements CatalogChange {

    /** Has no files, and accepts nothing. */
    public static final Upgrade PLAIN = new Upgrade(List.of(), Set.of(), false);

    public Upgrade {
      sources = List.copyOf(sources);
      accepted = Set.copyOf(accepted);
    }

    public boolean accepts(UpgradeEntry entry) {
      return acceptsAll || accepted.contains(entry.name()) || accepted.contains(entry.id());
    }

    /** Returns the entries that prevent the upgrade. */
    public List<UpgradeEntry> open(List<UpgradeEntry> entries) {
      return entries.stream().filter(entry -> !accepts(entry)).toList();
    }
  }

  /** A change that one person can make alone in an emergency. */
  sealed interface Reversal extends CatalogChange {}

  /**
   * Apply a change at once, also if changes need approval.
   *
   * @param reason reason for the audit log
   */
  record Emergency(Reversal change, String reason) implements CatalogChange {}

  /**
   * Apply a change that somebody else proposed.
   *
   * @param comment comment of the approver; can be empty
   */
  record Approve(long proposal, String comment) implements CatalogChange {}
}
