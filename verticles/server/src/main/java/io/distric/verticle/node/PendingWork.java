package io.distric.verticle.node;

import io.distric.workflow.state.EngineGauges;

/**
 * The work of a partition at one moment, which decides how much time a test node can skip.
 *
 * @param state figures about the state after the last entry
 * @param runsTasks whether a worker runs a task
 * @param dueInMillis time until the next timer or run of a schedule; at most 0 while one is due, or
 *     an entry is being written
 */
public record PendingWork(EngineGauges state, boolean runsTasks, long dueInMillis) {

  /** Returns whether the partition only waits for time to pass, or for clients. */
  public boolean isIdle() {
    return !runsTasks && state.readyTasks() == 0 && dueInMillis > 0;
  }
}
