package io.distric.dsl.trees;

/**
 * A reason why a model can give other scores than its library.
 *
 * @param hint how to correct it
 */
public record Doubt(String reason, String hint) {}
