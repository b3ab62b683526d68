package io.distric.dsl.expand;

import io.distric.dsl.value.ElementSet;
import io.distric.dsl.value.Value;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of one evaluation of a {@link ListExpression}: the values from outside, the current
 * elements, and the remaining steps. Confined to one thread.
 */
final class ListRun {

  private static final int CHARS_FOR_A_STEP = 8;

  private final Value[] inputs;
  private final Value[] elements;
  private final @Nullable ElementSet[] sets;
  private long steps = ListExpression.STEPS_MAX;

  /** Ends an evaluation that has used all its steps. */
  static final class Exhausted extends RuntimeException {
    private static final long serialVersionUID = 1;

    Exhausted() {
      super(null, null, false, false);
    }
  }

  ListRun(Value[] inputs, int depth) {
    this.inputs = inputs;
    this.elements = new Value[depth];
    this.sets = new ElementSet[inputs.length];
  }

  Value input(int position) {
    return inputs[position];
  }

  /** Prepares an input for {@code in}, at most once. */
  ElementSet set(int position, Value.Items list) {
    ElementSet set = sets[position];
    if (set == null) {
      set = new ElementSet(list);
      sets[position] = set;
    }
    return set;
  }

  Value element(int depth) {
    return elements[depth];
  }

  void setElement(int depth, Value element) {
    elements[depth] = element;
  }

  void spend(long count) {
    steps -= count;
    if (steps < 0) {
      throw new Exhausted();
    }
  }

  /** Spends a step for each part of a value that an operation reads or keeps. Returns the value. */
  Value paid(Value value) {
    spend(value instanceof Value.Text(var text) ? 1 + text.length() / CHARS_FOR_A_STEP : 1);
    if (value instanceof Value.Items(var list)) {
      for (Value element : list) {
        paid(element);
      }
    } else if (value instanceof Value.Fields(var fields)) {
      for (Map.Entry<String, Value> field : fields.entrySet()) {
        spend(field.getKey().length() / CHARS_FOR_A_STEP);
        paid(field.getValue());
      }
    }
    return value;
  }
}
