package io.distric.erasure;

import io.distric.api.ErasedIds;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The knowledge that the rounds of a search share. It only grows, except for the {@link
 * #remainders}. Confined to one thread.
 */
final class Selection {

  /** Maximum number of instances and messages, which all partitions keep in their state. */
  static final int TARGETS_MAX = 100_000;

  final Erasure erasure;

  /** The ids that the erasure has found in the cluster whose backup is searched. */
  final FoundIds earlier;

  /**
   * The instances, and the messages that lead to instances, in the order in which they were found.
   */
  final SequencedSet<ErasureTarget> chain = new LinkedHashSet<>();

  /** The ids of the messages that selected instances have sent. */
  final Set<String> sent = new HashSet<>();

  /** The instances that selected ones have started as detached. */
  final Set<UUID> detached = new HashSet<>();

  /** The ended instances that selected ones repeat. */
  final Set<UUID> repeated = new HashSet<>();

  /** For each instance, the ids of the selected and the sent messages whose runs name it. */
  final Map<UUID, Set<String>> runs = new HashMap<>();

  /** The messages, as client and id, whose events the search collects. */
  final Set<List<String>> followed = new HashSet<>();

  /** The workflows and business keys of the selected instances. */
  final Set<List<String>> keys = new HashSet<>();

  final Map<Remainder, SortedSet<UUID>> remainders = new EnumMap<>(Remainder.class);

  private final ErasedIds hidden;

  /**
   * Begins a search.
   *
   * @param hidden the ids that the erasure hides already
   */
  Selection(Erasure erasure, ErasedIds hidden, FoundIds earlier) {
    this.earlier = earlier;
    this.erasure = erasure;
    this.hidden = hidden;
  }

  /** Returns whether an instance is selected, or erased already. */
  boolean has(UUID instance) {
    return (!chain.isEmpty()
            && chain.contains(new ErasureTarget(ErasureTarget.Kind.INSTANCE, instance)))
        || hidden.contains(instance);
  }

  /** Returns whether a selected instance has a workflow and business key, or had them earlier. */
  boolean hasKey(List<String> key) {
    return keys.contains(key) || earlier.has(FoundIds.Kind.KEY, key);
  }

  void addRun(UUID instance, String messageId) {
    runs.computeIfAbsent(instance, _ -> new HashSet<>()).add(messageId);
  }

  void leave(Remainder kind, UUID instance) {
    // Only the history database may have had such an instance, and no backup has this database.
    if ((kind == Remainder.PARENT || kind == Remainder.RECEIVER) && earlier.hasInstance(instance)) {
      return;
    }
    SortedSet<UUID> ids = remainders.computeIfAbsent(kind, _ -> new TreeSet<>());
    if (ids.size() < TARGETS_MAX) {
      ids.add(instance);
    }
  }

  /** Returns a number that grows with the knowledge. */
  int size() {
    return chain.size() + sent.size() + detached.size() + repeated.size() + followed.size();
  }

  /** Returns whether the search has to give up. It then adds nothing more. */
  boolean isFull() {
    return chain.size() > TARGETS_MAX || followed.size() > TARGETS_MAX;
  }
}
