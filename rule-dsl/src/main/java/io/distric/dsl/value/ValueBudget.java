package io.distric.dsl.value;

import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of the values that one evaluation builds. Each thread has one budget, which has
 * no limit outside of an evaluation. Applications need not use this class: matchers do.
 *
 * <p>Each operation that builds a value counts it. An operand that was built for this operation
 * then stops counting, so that {@code a + b + c} counts once. Small values do not count, because
 * the length of an expression limits their number.
 */
public final class ValueBudget {

  /** The budget for messages and results of up to 1 MiB, in bytes. */
  public static final long BYTES_MIN = 8 << 20;

  private static final int INPUT_FACTOR = 8;
  private static final int SMALL_BYTES = 256;
  private static final int REFERENCE_BYTES = 4;
  private static final ThreadLocal<ValueBudget> OF_THREAD =
      ThreadLocal.withInitial(ValueBudget::new);

  /** The counted values that only the next operation can read, with their sizes. */
  private IdentityHashMap<Value, Counted> operands = new IdentityHashMap<>();

  /** 0 outside of an evaluation. */
  private long bytesMax;

  private long bytes;

  /** Number of values that were counted. It can overflow, so only differences have a meaning. */
  private int serial;

  private record Counted(int serial, long bytes) {}

  private ValueBudget() {}

  /** Returns the budget in bytes for messages or results of a size. */
  public static long bytesMax(long inputBytes) {
    return Math.max(BYTES_MIN, INPUT_FACTOR * inputBytes);
  }

  /** Returns the budget of the current thread. No other thread may use it. */
  public static ValueBudget ofThread() {
    return OF_THREAD.get();
  }

  /**
   * Returns the result of an evaluation. Inside another one, it shares the budget of that one.
   *
   * @throws ValueTooLargeException if its values have more than {@code bytesMax} bytes
   */
  public static <T extends @Nullable Object> T call(long bytesMax, Supplier<T> evaluation) {
    ValueBudget budget = ofThread();
    boolean begun = budget.begin(bytesMax);
    try {
      return evaluation.get();
    } finally {
      budget.end(begun);
    }
  }

  /** Returns the result of other work, whose values do not count for a running evaluation. */
  public static <T> T apart(Supplier<T> work) {
    ValueBudget running = ofThread();
    OF_THREAD.set(new ValueBudget());
    try {
      return work.get();
    } finally {
      OF_THREAD.set(running);
    }
  }

  /** Begins an evaluation, unless one is running. Pass the result to {@link #end}. */
  public boolean begin(long max) {
    if (bytesMax > 0) {
      return false;
    }
    bytesMax = max;
    return true;
  }

  /** Ends the evaluation that {@link #begin} has begun. */
  public void end(boolean begun) {
    if (begun) {
      bytesMax = 0;
      release();
    }
  }

  /** Stops counting all values, because nothing refers to them any more. */
  public void release() {
    if (bytes != 0) {
      bytes = 0;
      operands = new IdentityHashMap<>();
    }
  }

  /** Goes on counting all values until the release, because a variable can refer to them. */
  public void hold() {
    if (!operands.isEmpty()) {
      operands = new IdentityHashMap<>();
    }
  }

  /** Returns a mark for {@link #releaseAfter}. */
  public static int mark() {
    return ofThread().serial;
  }

  /** Calls {@link #releaseAfter} for generated code, which has the truth of a test on its stack. */
  public static int tested(int mark, int truth) {
    releaseAfter(mark);
    return truth;
  }

  /** Stops counting the values that were built after a mark, unless variables hold them. */
  public static void releaseAfter(int mark) {
    ValueBudget budget = ofThread();
    if (budget.serial != mark) {
      for (Iterator<Counted> all = budget.operands.values().iterator(); all.hasNext(); ) {
        Counted value = all.next();
        if (value.serial - mark > 0) {
          budget.bytes -= value.bytes;
          all.remove();
        }
      }
    }
  }

  /** Returns the size of a value in bytes, or any number above a maximum that it exceeds. */
  public static long sizeOf(Value value, long max) {
    return ValueSize.of(value, max);
  }

  /** Returns the size of JSON in bytes. Counts its elements only if they can exceed a maximum. */
  public static long sizeOf(byte[] json, long max) {
    return (long) json.length * ValueSize.PART_BYTES <= max ? json.length : ValueSize.of(json);
  }

  /** Counts the result of an operation in place of its operands, and returns it. */
  public static Value built(Value result, Value... from) {
    if (result instanceof Value.Text(var text)
        ? text.length() >= SMALL_BYTES
        : result instanceof Value.Items || result instanceof Value.Fields) {
      ValueBudget budget = ofThread();
      if (budget.bytesMax > 0) {
        budget.count(result, ValueSize.of(result, budget.bytesMax), from);
      }
    }
    return result;
  }

  /** Counts a list of parts of another value. It only refers to them, and cannot be larger. */
  public static Value selected(Value.Items list) {
    long size = (long) REFERENCE_BYTES * list.elements().size();
    if (size >= SMALL_BYTES) {
      ofThread().count(list, size);
    }
    return list;
  }

  private void count(Value result, long size, Value... from) {
    if (size < SMALL_BYTES || bytesMax == 0) {
      return;
    }
    for (int i = 0; i < from.length && bytes != 0; i++) {
      Counted counted = operands.remove(from[i]);
      bytes -= counted == null ? 0 : counted.bytes;
    }
    operands.put(result, new Counted(++serial, size));
    bytes += size;
    require(bytes);
  }

  /**
   * Fails before an operation builds a value that alone exceeds the budget. Returns whether a
   * budget applies to it.
   */
  static boolean require(long size) {
    long max = size < SMALL_BYTES ? 0 : ofThread().bytesMax;
    if (max > 0 && size > max) {
      throw new ValueTooLargeException(max);
    }
    return max > 0;
  }
}
