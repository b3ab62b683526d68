package io.distric.dsl.expand;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Evaluates a list function.
 *
 * @param depth the number of loops around this one
 */
record ElementLoop(Builtin function, ElementCode.Part list, ElementCode.Part body, int depth)
    implements ElementCode.Part {

  @Override
  public Value value(ListRun run) {
    if (!(list.value(run) instanceof Value.Items(var elements))) {
      return MISSING;
    }
    if (function == Builtin.ANY || function == Builtin.ALL) {
      return quantified(run, elements, function == Builtin.ANY ? Truth.TRUE : Truth.FALSE);
    }
    if (function == Builtin.COUNT || function == Builtin.FILTER) {
      return selected(run, elements);
    }
    Value mapped = mapped(run, elements);
    if (function == Builtin.SORT) {
      return Functions.sort(new Value.Items(elements), mapped) instanceof Value.Items sorted
          ? ValueBudget.selected(sorted)
          : MISSING;
    }
    return function == Builtin.MAP ? mapped : function.apply(MISSING, new Value[] {mapped});
  }

  private Value mapped(ListRun run, List<Value> elements) {
    Value[] values = new Value[elements.size()];
    run.spend(values.length);
    for (int i = 0; i < values.length; i++) {
      values[i] = valueFor(run, elements.get(i));
      try {
        run.paid(values[i]);
      } catch (ListRun.Exhausted exhausted) {
        // A list beyond the budget for values is a failure, and must not be missing instead.
        var _ = Functions.list(Arrays.copyOf(values, i + 1));
        throw exhausted;
      }
    }
    return Functions.list(values);
  }

  /** Joins the conditions like {@code or} or {@code and}, and stops at the one that decides. */
  private Value quantified(ListRun run, List<Value> elements, int deciding) {
    int result = Truth.not(deciding);
    for (Value element : elements) {
      int truth = Truth.of(valueFor(run, element));
      if (truth == deciding) {
        return Truth.value(truth);
      }
      result = truth == Truth.UNKNOWN ? truth : result;
    }
    return Truth.value(result);
  }

  private Value selected(ListRun run, List<Value> elements) {
    List<Value> kept = new ArrayList<>();
    for (Value element : elements) {
      if (Truth.of(valueFor(run, element)) == Truth.TRUE) {
        kept.add(element);
      }
    }
    return function == Builtin.COUNT
        ? Value.Num.of(kept.size())
        : ValueBudget.selected(new Value.Items(kept));
  }

  private Value valueFor(ListRun run, Value element) {
    run.spend(1);
    run.setElement(depth, element);
    return body.value(run);
  }
}
