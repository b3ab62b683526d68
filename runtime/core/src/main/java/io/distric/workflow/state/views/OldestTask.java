package io.distric.workflow.state.views;

/**
 * The ready task that has waited longest among some tasks of a type.
 *
 * @param isLimited whether it has a key, or its type or connection has a limit. Then a further
 *     worker may not start it
 * @param since engine time at which it became ready
 */
public record OldestTask(String type, boolean isLimited, long since) {}
