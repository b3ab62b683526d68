package io.distric.architecture.planted.workflow.state;

/** Violation: continues the cycle through a nested class. */
final class CycleSecond {
  record Nested(CycleThird next) {}
}
