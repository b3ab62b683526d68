package io.distric.workflow.state.effects;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The effects of one task without an undo, in elements, rounds or child workflows of which an
 * {@link EffectRecord} has no details. Immutable.
 *
 * <p>{@code superseded} and {@code changed} are estimates for all of them. They decide only about
 * the keys that the record lacks.
 *
 * @param order position in the record of the last one
 * @param superseded how often they were superseded, see {@link Effect#SUPERSEDED}
 * @param changed whether the task may send other parameters than it did
 * @param onFailure whether they were made in {@code on_failure}
 * @param gap why {@code keys} is incomplete
 */
public record CountedEffects(
    long count,
    int order,
    int superseded,
    boolean changed,
    boolean onFailure,
    CountedKeys keys,
    Gap gap) {

  /** Stands between a step and a step inside it, as in {@code rounds[*].book}. */
  public static final String INSIDE = "[*].";

  public static final CountedEffects NONE =
      new CountedEffects(0, 0, 0, false, false, CountedKeys.NONE, Gap.EARLIER_LEVEL);

  /** Why keys are missing. A later constant hides an earlier one. The ordinals are stored. */
  public enum Gap {
    /** None is missing. */
    NONE,
    /** Some effects were counted below {@code EngineFeature.COUNTED_KEYS}. */
    EARLIER_LEVEL,
    /** The record had no room for some keys. */
    LIMIT
  }

  /** Returns the ids of the steps in a path, the outermost one first. */
  public static List<String> steps(String path) {
    return List.of(path.split(Pattern.quote(INSIDE), -1));
  }

  public CountedEffects plus(CountedEffects later) {
    return new CountedEffects(
        count + later.count,
        later.order,
        Math.max(superseded, later.superseded),
        changed || later.changed,
        later.onFailure,
        keys.with(later.keys.list()),
        gap.compareTo(later.gap) > 0 ? gap : later.gap);
  }

  /** Returns the same with another count and position. */
  public CountedEffects with(long newCount, int position, boolean inOnFailure) {
    return new CountedEffects(newCount, position, superseded, changed, inOnFailure, keys, gap);
  }

  public CountedEffects with(CountedKeys other, Gap missing) {
    return new CountedEffects(count, order, superseded, changed, onFailure, other, missing);
  }

  public CountedEffects supersededAgain() {
    return new CountedEffects(count, order, superseded + 1, changed, onFailure, keys, gap);
  }

  /** Returns the same with some keys superseded. */
  public CountedEffects supersede(Predicate<CountedKey> chosen) {
    return with(keys.supersede(chosen), gap);
  }

  public CountedEffects afterChange() {
    return new CountedEffects(count, order, superseded, true, onFailure, keys, gap);
  }

  public boolean lacksKeys() {
    return gap != Gap.NONE;
  }

  /** Returns whether a new run of the task must not use the first key, unless the record has it. */
  boolean affectsKeys() {
    return lacksKeys() && (superseded > 0 || changed);
  }
}
