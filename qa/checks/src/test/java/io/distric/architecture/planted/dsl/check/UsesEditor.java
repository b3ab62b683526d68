package io.distric.architecture.planted.dsl.check;

import io.distric.architecture.planted.dsl.editor.Completion;

/** Violation: the checker, which each node runs, uses the editor. */
final class UsesEditor {
  Completion bad() {
    return new Completion();
  }
}
