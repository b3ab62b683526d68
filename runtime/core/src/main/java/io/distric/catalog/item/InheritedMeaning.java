package io.distric.catalog.item;

import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.stored.UtcDates;

/**
 * The meaning of the items that have none of their own: that of the release which ran the data
 * before this one.
 *
 * @param rules the meaning of all items except workflows, which followed the release
 * @param workflows the meaning of workflows, which followed the engine level
 * @param isFinal whether the upgrade is finished, so that an item can store another meaning
 * @param utcDates whether all items read a date as midnight in UTC, as coordinators of engine level
 *     11 do. This ends with the upgrade, whatever the meaning of an item is
 */
public record InheritedMeaning(
    Meaning rules, Meaning workflows, boolean isFinal, boolean utcDates) {

  /** The meaning in a cluster that this release has created. */
  public static final InheritedMeaning NONE =
      new InheritedMeaning(Meaning.CURRENT, Meaning.CURRENT, true);

  /** Creates a meaning in which a date is a day. */
  public InheritedMeaning(Meaning rules, Meaning workflows, boolean isFinal) {
    this(rules, workflows, isFinal, false);
  }

  /** Returns a declaration that reads dates as all items do. */
  public Declaration withDates(Declaration read) {
    if (!utcDates) {
      return read;
    }
    return switch (read) {
      case Declaration.OfValue it -> new Declaration.OfValue(it.kind(), UtcDates.give(it.entry()));
      case Declaration.OfItem it -> new Declaration.OfItem(UtcDates.give(it.item()));
    };
  }

  /** Whether all items have today's meaning. */
  public boolean isCurrent() {
    return rules == Meaning.CURRENT && workflows == Meaning.CURRENT;
  }

  /** Whether each item has the same meaning with another value. */
  public boolean agreesWith(InheritedMeaning other) {
    return rules == other.rules && workflows == other.workflows && utcDates == other.utcDates;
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
