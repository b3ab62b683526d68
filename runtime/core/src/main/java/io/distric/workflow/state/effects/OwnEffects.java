package io.distric.workflow.state.effects;

import io.distric.workflow.state.collections.ChunkedList;
import io.distric.workflow.state.collections.HashIndex;
import io.distric.workflow.state.collections.SortedTree;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The effects of an instance's own tasks. A long list has an index, so that an attempt does not
 * read the effects of all other steps. Immutable.
 */
public final class OwnEffects extends AbstractList<Effect> implements RandomAccess {

  static final OwnEffects NONE = new OwnEffects(ChunkedList.empty(), 0, null);

  /** An index is not part of {@link #bytes}, and would double the memory of a short list. */
  private static final int UNINDEXED_MAX = 64;

  private static final int TASK_ID_CHARS = 36;

  private final ChunkedList<Effect> effects;
  private final long bytes;
  private final @Nullable Index index;

  private OwnEffects(ChunkedList<Effect> effects, long bytes, @Nullable Index index) {
    this.effects = effects;
    this.bytes = bytes;
    this.index = index;
  }

  static OwnEffects of(List<Effect> all) {
    OwnEffects own = NONE;
    for (Effect effect : all) {
      own = own.with(own.size(), effect);
    }
    return own;
  }

  @Override
  public int size() {
    return effects.size();
  }

  @Override
  public Effect get(int position) {
    return Objects.requireNonNull(effects.get(Objects.checkIndex(position, size())));
  }

  /** Returns the effects whose task or undo task has an id, and possibly others, in order. */
  public List<Effect> candidatesOfStep(String step) {
    return index == null ? this : at(index.positions.find(step.hashCode()));
  }

  /**
   * Returns the effects whose task or undo task may have sent a key that begins with the id of a
   * task, and possibly others, in order.
   */
  public List<Effect> candidatesOfKey(String taskId) {
    return index == null || index.lacksKeys ? this : at(index.positions.find(keyHash(taskId)));
  }

  /** Returns the latest effect that awaits its undo and passes a test, or null. */
  public @Nullable Effect lastPending(Predicate<Effect> test) {
    if (index != null) {
      return index.pending.findLast(test);
    }
    return stream()
        .filter(effect -> effect.awaitsUndo() && test.test(effect))
        .max(Comparator.comparingInt(Effect::order))
        .orElse(null);
  }

  long bytes() {
    return bytes;
  }

  /** Adds an effect, or replaces the first one with its {@link Effect#since}. */
  OwnEffects with(Effect effect) {
    int[] candidates = index == null ? null : index.positions.find(effect.since());
    int count = candidates == null ? size() : candidates.length;
    for (int i = 0; i < count; i++) {
      int position = candidates == null ? i : candidates[i];
      if (get(position).since() == effect.since()) {
        return with(position, effect);
      }
    }
    return with(size(), effect);
  }

  private OwnEffects with(int position, Effect effect) {
    Effect old = effects.get(position);
    Index known = index == null && position == UNINDEXED_MAX ? Index.of(this) : index;
    return new OwnEffects(
        effects.with(position, effect),
        bytes + effect.bytes() - (old == null ? 0 : old.bytes()),
        known == null ? null : known.with(position, old, effect));
  }

  private List<Effect> at(int @Nullable [] positions) {
    if (positions == null) {
      return this;
    }
    return switch (positions.length) {
      case 0 -> List.of();
      case 1 -> List.of(get(positions[0]));
      default -> Arrays.stream(positions).mapToObj(this::get).toList();
    };
  }

  private static int keyHash(String key) {
    return key.substring(0, Math.min(key.length(), TASK_ID_CHARS)).hashCode();
  }

  /**
   * The index of a long list.
   *
   * @param positions by {@link Effect#since}, by the ids of the steps, and by {@link #keyHash}
   * @param pending the effects that await their undo, by {@link #rank}
   * @param lacksKeys whether an undo has replaced its key, so that the earlier key is unknown
   */
  private record Index(HashIndex positions, SortedTree<Long, Effect> pending, boolean lacksKeys) {

    static Index of(List<Effect> effects) {
      Index index = new Index(HashIndex.EMPTY, new SortedTree<>(), false);
      for (int i = 0; i < effects.size(); i++) {
        index = index.with(i, null, effects.get(i));
      }
      return index;
    }

    Index with(int position, @Nullable Effect old, Effect effect) {
      HashIndex all = old == null ? positions.with(effect.since(), position) : positions;
      if (old == null || !old.step().equals(effect.step())) {
        all = all.with(effect.step().hashCode(), position);
      }
      if (old == null || !old.request().key().equals(effect.request().key())) {
        all = all.with(keyHash(effect.request().key()), position);
      }
      Undo undo = effect.undo();
      Request sent = undo == null ? null : undo.request();
      all = undo == null ? all : all.with(undo.step().hashCode(), position);
      all = sent == null ? all : all.with(keyHash(sent.key()), position);
      SortedTree<Long, Effect> others =
          old != null && old.awaitsUndo() ? pending.with(rank(old, position), null) : pending;
      return new Index(
          all,
          effect.awaitsUndo() ? others.with(rank(effect, position), effect) : others,
          lacksKeys || (sent != null && !sent.suffix().equals(effect.request().suffix())));
    }

    /** Of two effects with the same order, the first one in the list is undone first. */
    private static long rank(Effect effect, int position) {
      return ((long) effect.order() << Integer.SIZE) - position;
    }
  }
}
