package io.distric.catalog.item;

import io.distric.dsl.meaning.Meaning;

/**
 * The meaning of the items that have none of their own: that of the release which ran the data
 * before this one.
 *
 * @param rules the meaning of all items except workflows, which followed the release
 * @param workflows the meaning of workflows, which followed the engine level
 */
public record InheritedMeaning(Meaning rules, Meaning workflows) {

  /** The meaning in a cluster that this release has created. */
  public static final InheritedMeaning NONE =
      new InheritedMeaning(Meaning.CURRENT, Meaning.CURRENT);

  /** Whether all items have today's meaning. */
  public boolean isCurrent() {
    return rules == Meaning.CURRENT && workflows == Meaning.CURRENT;
  }

  /** Returns the meaning that items of a kind inherit. Tables and descriptors have only one. */
  public Meaning of(ItemKind kind) {
    if (kind == ItemKind.TABLE || kind == ItemKind.DESCRIPTOR) {
      return Meaning.CURRENT;
    }
    return kind == ItemKind.WORKFLOW ? workflows : rules;
  }

  /** Returns the meaning of a stored item. */
  public Meaning of(CatalogItem item) {
    return item.meaning().orElse(of(item.key().kind()));
  }
}
