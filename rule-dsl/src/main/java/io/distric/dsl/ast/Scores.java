package io.distric.dsl.ast;

import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The scores of a catalog: the names to which rules {@link Effect.Add add} points. */
public final class Scores {

  /** The total of a score before the first rule. */
  public static final Value START = Value.Num.of(0);

  private Scores() {}

  /**
   * Returns the names of the scores. Shadow rules do not count, because a score hides the field
   * with its name, and they must not change a result.
   */
  public static Set<String> of(List<Rule> rules) {
    Set<String> names = new TreeSet<>();
    for (Rule rule : rules) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Add add && !rule.shadow()) {
          names.add(add.score());
        }
      }
    }
    return names;
  }

  /** Returns the new total. Points that are not a number, or beyond the limits, are ignored. */
  public static Value plus(Value total, Value points) {
    return points instanceof Value.Num && Arithmetic.add(total, points) instanceof Value.Num sum
        ? sum
        : total;
  }
}
