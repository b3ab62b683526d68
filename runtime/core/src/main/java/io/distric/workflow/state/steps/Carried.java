package io.distric.workflow.state.steps;

/**
 * The values that a {@code repeat} carries from round to round.
 *
 * @param json an object with each value
 * @param rounds the number of the rounds that the values include. A retry continues after them
 * @param isLast whether the last of these rounds has met the condition of the loop
 */
public record Carried(byte[] json, int rounds, boolean isLast) {}
