package io.distric.workflow.state.effects;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The effects of one task without an undo, in elements, rounds or child workflows of which an
 * {@link EffectRecord} has no details. Immutable.
 *
 * @param order position in the record of the last one
 * @param superseded how often they were superseded, see {@link Effect#SUPERSEDED}
 * @param changed whether a move has changed the parameters of the task since
 * @param onFailure whether they were made in {@code on_failure}
 */
public record CountedEffects(
    long count, int order, int superseded, boolean changed, boolean onFailure) {

  /** Stands between a step and a step inside it, as in {@code rounds[*].book}. */
  public static final String INSIDE = "[*].";

  public static final CountedEffects NONE = new CountedEffects(0, 0, 0, false, false);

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
        later.onFailure);
  }

  /** Returns the same with another count and position. */
  public CountedEffects with(long newCount, int position, boolean inOnFailure) {
    return new CountedEffects(newCount, position, superseded, changed, inOnFailure);
  }

  public CountedEffects supersededAgain() {
    return new CountedEffects(count, order, superseded + 1, changed, onFailure);
  }

  public CountedEffects afterChange() {
    return new CountedEffects(count, order, superseded, true, onFailure);
  }

  /** Returns whether a new run of the task must not use the first key. */
  boolean affectsKeys() {
    return superseded > 0 || changed;
  }
}
