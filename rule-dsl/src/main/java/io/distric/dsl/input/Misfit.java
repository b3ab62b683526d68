package io.distric.dsl.input;

/**
 * A value that does not fit a column of a decision table, or an input of a model.
 *
 * @param argument its position in the call
 * @param reason the rest of a sentence about the value
 */
public record Misfit(int argument, String reason) {}
