package io.distric.catalog;

import io.distric.catalog.item.ItemKey;
import io.distric.dsl.meaning.Meaning;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The difference between a proposal and the active version of the catalog.
 *
 * @param before active items that the proposal changes or deletes, as one JSON text without
 *     descriptor sets
 * @param after the changed and new items, as one JSON text without descriptor sets
 * @param descriptors how descriptor sets change, by their ids: {@code added}, {@code changed} or
 *     {@code removed}
 * @param outdated items that have changed since the proposal was made, so that it cannot be
 *     approved
 * @param meanings the meanings of the items in {@code after}
 */
public record ProposalDifference(
    String before,
    String after,
    Map<String, String> descriptors,
    List<ItemKey> outdated,
    Map<ItemKey, Meaning> meanings) {
  public ProposalDifference {
    descriptors = Collections.unmodifiableMap(new LinkedHashMap<>(descriptors));
    outdated = List.copyOf(outdated);
    meanings = Map.copyOf(meanings);
  }
}
