package io.distric.architecture.planted.workflow.state;

/** Violation: closes the cycle. */
record CycleThird(CycleFirst next) {}
