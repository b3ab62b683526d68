package io.distric.architecture.planted.dsl.check.other;

/** Violation: a subpackage of the checks has no layer. */
record UnlistedCheck() {}
