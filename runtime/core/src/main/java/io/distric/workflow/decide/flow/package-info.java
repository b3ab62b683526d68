/**
 * Runs an instance from its start to its end. It starts steps, repeats failed attempts, drives
 * loops and child workflows, and undoes tasks after a failure.
 *
 * <p>Begin with {@code Flow} for the way forward, and with {@code Endings} and {@code Compensation}
 * for the way back. A step begins only when all its predecessors have ended. Undo tasks run one
 * after the other, the last effect first. Each instance ends through {@code Endings}.
 *
 * <p>A wait begins and times out here. The package {@code signals} decides which signal ends it.
 */
@NullMarked
package io.distric.workflow.decide.flow;

import org.jspecify.annotations.NullMarked;
