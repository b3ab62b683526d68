package io.distric.conformance;

import java.util.function.Consumer;

/**
 * The check of one rule for workers.
 *
 * @param name selects the case on the command line
 * @param rule what a worker that passes does
 * @param steps throws an {@link AssertionError} if the worker breaks the rule
 */
record Case(String name, String rule, Consumer<Trial> steps) {}
