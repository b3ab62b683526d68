package io.distric.task;

import io.distric.command.Entry.Delivery;

/** The part of an attempt's context with which a built-in task says how far its request got. */
public interface DeliveringAttempt {

  /** Sets what the report says if the attempt fails. The last call counts. */
  void reached(Delivery delivery);
}
