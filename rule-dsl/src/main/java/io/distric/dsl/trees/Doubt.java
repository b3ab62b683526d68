package io.distric.dsl.trees;

/**
 * A reason why the categories of an input cannot be matched with certainty.
 *
 * @param input the position of the input in the file
 * @param needsCodes whether the scores are right if the input gets the codes of its categories
 * @param reason continues a sentence that begins with the input
 * @param hint how to correct it; {@code NAME} stands for the input
 */
public record Doubt(int input, boolean needsCodes, String reason, String hint) {}
