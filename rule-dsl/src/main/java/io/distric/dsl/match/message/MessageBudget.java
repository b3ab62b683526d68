package io.distric.dsl.match.message;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import io.distric.dsl.value.ValueTooLargeException;

/**
 * Applies the {@link ValueBudget} to one message: to the values of each rule, and to the sum of
 * those that all rules leave, such as changed fields and the inputs of workflows. Confined to one
 * thread.
 */
public final class MessageBudget {

  /** The escapes of a shorter value are not counted. */
  private static final int EXACT_BYTES_MIN = 4 << 10;

  private ValueBudget values = ValueBudget.ofThread();
  private long bytesMax = ValueBudget.BYTES_MIN;
  private long kept;

  /** Starts a new message. */
  public void reset(int messageBytes) {
    bytesMax = ValueBudget.bytesMax(messageBytes);
    kept = 0;
  }

  /** Applies the budget to the expressions on this thread. Pass the result to {@link #end}. */
  @SuppressWarnings("ReferenceEquality") // a write for each message would cost more than the test
  public boolean begin() {
    ValueBudget current = ValueBudget.ofThread();
    if (values != current) {
      values = current;
    }
    return values.begin(bytesMax);
  }

  public void end(boolean begun) {
    values.end(begun);
  }

  /** Starts the next condition, rule or window. */
  public void next() {
    values.release();
  }

  /** Notes that a {@code let} variable has got its value. */
  void hold() {
    values.hold();
  }

  /** Counts a value that stays until the end of the message and is never written. Returns it. */
  public Value count(Value value) {
    keep(ValueBudget.sizeOf(value, bytesMax));
    return value;
  }

  /** Counts a value that becomes a part of the result, and returns it. */
  public Value keep(Value value) {
    long size = ValueBudget.sizeOf(value, bytesMax);
    keep(
        size < EXACT_BYTES_MIN || size > bytesMax
            ? size
            : Math.max(size, Json.write(value).length));
    return value;
  }

  /** Counts JSON that stays until the end of the message, and returns it. */
  public byte[] keep(byte[] json) {
    keep(ValueBudget.sizeOf(json, bytesMax));
    return json;
  }

  private void keep(long bytes) {
    kept += bytes;
    if (kept > bytesMax) {
      throw new ValueTooLargeException(bytesMax);
    }
  }
}
