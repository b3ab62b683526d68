package io.distric.erasure;

import io.distric.command.ErasureTarget;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;

/**
 * The result of a search.
 *
 * @param targets in the order of erasing: data comes before the data through which it was found, so
 *     that a search after an interruption finds the rest
 * @param open the selected open instances that no other selected one contains
 * @param messages the client and the id of each erased message
 * @param businessKeys the business keys that only erased instances have
 * @param counts the numbers for the result, by their names in the API
 * @param remainders the instances that the result names
 * @param keptFor the workflows for whose other keys signals of erased messages stay
 * @param delivering whether a selected signal is still on its way to many instances
 * @param hashes the ids by which a restore finds the same data
 */
public record Findings(
    List<ErasureTarget> targets,
    List<UUID> open,
    Set<List<String>> messages,
    Set<String> businessKeys,
    Map<String, Long> counts,
    Map<Remainder, SortedSet<UUID>> remainders,
    SortedSet<String> keptFor,
    boolean delivering,
    FoundIds hashes) {

  /** Returns a sentence for the result for each workflow of {@link #keptFor}. */
  public List<String> leftSignals() {
    return keptFor.stream()
        .map(
            "kept signals of erased messages for other keys of workflow '%s'; they expire"
                ::formatted)
        .toList();
  }

  /** Returns the ids of the targets of a kind. */
  public List<UUID> ids(ErasureTarget.Kind kind) {
    return targets.stream().filter(it -> it.kind() == kind).map(ErasureTarget::id).toList();
  }
}
