package io.distric.workflow.decide.draft;

import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.instance.InstanceState;
import java.util.function.Consumer;

/** Applies decisions one after the other, for a command that needs several of them. */
public interface Decider {

  /** Applies the decision of a processor. If that throws an exception, rejects the command. */
  Outcome decide(Consumer<Decision> processor);

  /** Applies a decision about an instance. If that throws an exception, the instance fails. */
  void decideOrFail(InstanceState instance, Consumer<Decision> processor);
}
