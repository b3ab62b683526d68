package io.distric.replica;

/**
 * The name and the state machine of a replicated log.
 *
 * @param name the name, such as {@code catalog} or {@code tasks-0}; must never change, because the
 *     id of the group depends on it and on the id of the cluster
 * @param machine the state machine, in its initial state; its data is restored from the log
 * @param onChange called after an entry was applied or a snapshot was read, and when this node
 *     begins to lead; must not block
 */
public record GroupSpec(String name, LogMachine machine, Runnable onChange) {

  /** Creates a log whose changes wake nothing. */
  public GroupSpec(String name, LogMachine machine) {
    this(name, machine, () -> {});
  }
}
