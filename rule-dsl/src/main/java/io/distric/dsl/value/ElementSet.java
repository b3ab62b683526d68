package io.distric.dsl.value;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A list that is prepared for many tests with {@code in}. Immutable. */
public final class ElementSet {

  // Strings and numbers are comparable, so that elements with equal hashes stay fast.
  private final Set<String> texts = new HashSet<>();
  private final Set<BigDecimal> numbers = new HashSet<>();
  private final Value.Items others;

  public ElementSet(Value.Items list) {
    List<Value> rest = new ArrayList<>();
    for (Value element : list.elements()) {
      if (element instanceof Value.Text(var text)) {
        texts.add(text);
      } else if (element instanceof Value.Num(var number)) {
        numbers.add(number);
      } else {
        rest.add(element);
      }
    }
    others = new Value.Items(rest);
  }

  /** The elements that are neither texts nor numbers. Each test compares them one by one. */
  public Value.Items others() {
    return others;
  }

  /** Returns the same as {@link Comparison#in} for a text or a number. */
  public int contains(Value value) {
    boolean found =
        (value instanceof Value.Text(var text) && texts.contains(text))
            || (value instanceof Value.Num(var number) && numbers.contains(number));
    return found ? Truth.TRUE : Comparison.in(value, others);
  }
}
