package io.distric.architecture.planted.workflow.state.steps;

import io.distric.architecture.planted.workflow.state.EngineState;

/** Violation: the values of a step use the whole state. */
public final class StepUsesState {
  final EngineState bad = new EngineState();
}
