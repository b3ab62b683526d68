package io.distric.task;

import io.distric.command.Entry.Delivery;
import io.distric.protocol.TaskReferences.TaskGuard;
import org.jspecify.annotations.Nullable;

/** The part of an attempt's context with which a built-in task says how far its request got. */
public interface DeliveringAttempt {

  /** Sets what the report says if the attempt fails. The last call counts. */
  void reached(Delivery delivery);

  /** Returns the guard of the attempt, or null if it has none. */
  default @Nullable TaskGuard guard() {
    return null;
  }
}
