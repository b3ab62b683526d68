package io.distric.workflow.plan;

import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.ValueBudget;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.function.Supplier;

/**
 * Gives each expression of a workflow, and each set of parameters, a {@link ValueBudget} of its
 * own. So earlier computations cannot change its result. A plan outlives a change of the engine
 * level, so the caller's thread has the size of the budget.
 */
public final class StepBudget {

  /** The size without a limit. */
  public static final long NONE = 0;

  private static final ScopedValue<Long> BYTES_MAX = ScopedValue.newInstance();

  private StepBudget() {}

  /** Returns the size of the budget on this thread in bytes, or {@link #NONE}. */
  public static long bytesMax() {
    return BYTES_MAX.orElse(NONE);
  }

  /** Returns the result of a function whose expressions have a budget of a size. */
  public static <T> T call(long bytesMax, Supplier<T> function) {
    return ScopedValue.where(BYTES_MAX, bytesMax).call(function::get);
  }

  static CompiledExpression limit(CompiledExpression expression) {
    return scope -> ValueBudget.call(bytesMax(), () -> expression.evaluate(scope));
  }

  /** Returns the JSON that a function computes and writes. */
  public static byte[] json(Supplier<byte[]> function) {
    long bytesMax = bytesMax();
    byte[] json = ValueBudget.call(bytesMax, function);
    require(bytesMax == NONE ? 0 : ValueBudget.sizeOf(json, bytesMax));
    return json;
  }

  /** Fails if a size in bytes exceeds the budget. */
  public static void require(long bytes) {
    long bytesMax = bytesMax();
    if (bytesMax != NONE && bytes > bytesMax) {
      throw new ValueTooLargeException(bytesMax);
    }
  }
}
