package io.distric.architecture.planted.verticle.stream;

import io.vertx.core.internal.ContextInternal;

/** Violation: a subject uses an internal class of Vert.x. */
final class UsesInternals {
  final Class<?> bad = ContextInternal.class;
}
