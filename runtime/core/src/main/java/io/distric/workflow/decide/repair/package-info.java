/**
 * Decides about the operations that repair an instance: retries, replaced results of steps, and
 * moves to another version of the workflow. Begin with {@code Retries} or {@code Moves}.
 *
 * <p>Each operation first asks {@code effects} whether it could repeat or lose an effect, and
 * {@code guards} whether its sender may do it. Then it computes a new state, from which {@code
 * flow} goes on. A dry run applies the same code to a copy of the instance.
 */
@NullMarked
package io.distric.workflow.decide.repair;

import org.jspecify.annotations.NullMarked;
