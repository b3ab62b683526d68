/**
 * Decides about the operations that repair an instance: retries, replaced results of steps, and
 * moves to another version of the workflow. Begin with {@code Retries} or {@code Moves}.
 *
 * <p>Each operation computes a new state of the instance. It takes effect only if the {@code
 * EffectRules} find that no effect is repeated or lost, and if {@code guards} allows it to the
 * sender. Then {@code flow} goes on from that state. A dry run applies the same code to a copy of
 * the instance.
 */
@NullMarked
package io.distric.workflow.decide.repair;

import org.jspecify.annotations.NullMarked;
