package io.distric.architecture.planted.workflow.state;

/** Violation: three classes form a cycle. */
record CycleFirst(CycleSecond next) {}
