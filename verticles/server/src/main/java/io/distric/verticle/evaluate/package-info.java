/**
 * Evaluates batches of messages in four stages: admits them, counts them in time windows, matches
 * them against the rules, and takes those out of the windows that rules {@code uncount}.
 */
@NullMarked
package io.distric.verticle.evaluate;

import org.jspecify.annotations.NullMarked;
