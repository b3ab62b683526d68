package io.distric.verticle.node;

import io.distric.backup.RestoreStep;
import io.distric.backup.store.BackupTarget;
import java.util.function.Consumer;

/** Gives the restore command the server's code for erasures. */
@FunctionalInterface
public interface RestoreErasure {

  /**
   * Returns the step that applies the erasures of a target to restored data.
   *
   * @param output gets a line for the operator
   */
  RestoreStep of(BackupTarget target, Consumer<String> output);
}
