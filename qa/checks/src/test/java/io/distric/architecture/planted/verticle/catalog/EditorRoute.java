package io.distric.architecture.planted.verticle.catalog;

import io.distric.architecture.planted.dsl.editor.Completion;

/** Violation: the route uses the editor before its first request. */
final class EditorRoute {
  final Completion bad = new Completion();
}
