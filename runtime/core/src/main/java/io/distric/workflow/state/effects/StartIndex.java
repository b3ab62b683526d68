package io.distric.workflow.state.effects;

import io.distric.workflow.state.collections.SortedTree;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The detached starts in some records, by their identities. A change takes logarithmic time for
 * each start. It is computed from the records, and not stored. Immutable.
 *
 * <p>It also has the {@link UndoneKeys}, each with its hash as the identity, and the key of its
 * effect as the instance.
 */
final class StartIndex {

  static final StartIndex NONE = new StartIndex(new SortedTree<>());

  private static final SortedTree<String, Start> NO_STARTS = new SortedTree<>();

  private final SortedTree<Long, SortedTree<String, Start>> byIdentity;

  /**
   * A started instance.
   *
   * @param entries number of the effects that name it
   * @param uses number of those without {@link Effect#EARLIER_RUN}
   */
  record Start(long identity, String instance, int entries, int uses) {}

  private StartIndex(SortedTree<Long, SortedTree<String, Start>> byIdentity) {
    this.byIdentity = byIdentity;
  }

  /** Returns the starts of a record, at any depth. */
  static StartIndex of(EffectRecord record) {
    StartIndex index = record.ended().starts();
    for (Effect effect : record.own()) {
      if (effect.is(Effect.START)) {
        int uses = effect.is(Effect.EARLIER_RUN) ? 0 : 1;
        index = index.plus(1, new Start(effect.request().body(), effect.request().key(), 1, uses));
      }
      for (UndoneKeys.Use use : UndoneKeys.of(effect, record.place())) {
        index = index.plus(1, new Start(use.key(), use.effect(), 1, 0));
      }
    }
    return index;
  }

  /** Adds the starts of another index, or with the sign -1 removes them. */
  StartIndex plus(int sign, StartIndex other) {
    StartIndex[] sum = {this};
    var _ =
        other.allMatch(
            start -> {
              sum[0] = sum[0].plus(sign, start);
              return true;
            });
    return sum[0];
  }

  private StartIndex plus(int sign, Start start) {
    SortedTree<String, Start> same = with(start.identity);
    Start old = same.get(start.instance);
    int entries = (old == null ? 0 : old.entries) + sign * start.entries;
    int uses = (old == null ? 0 : old.uses) + sign * start.uses;
    Start sum = entries == 0 ? null : new Start(start.identity, start.instance, entries, uses);
    same = same.with(start.instance, sum);
    return new StartIndex(byIdentity.with(start.identity, same.last() == null ? null : same));
  }

  /** Tests the starts up to the first one that fails. */
  boolean allMatch(Predicate<Start> test) {
    return byIdentity.allMatch(same -> same.allMatch(test));
  }

  /** Returns the starts with an identity, by the ids of their instances. */
  SortedTree<String, Start> with(long identity) {
    return Objects.requireNonNullElse(byIdentity.get(identity), NO_STARTS);
  }

  @Nullable Start get(long identity, String instance) {
    return with(identity).get(instance);
  }
}
