/**
 * The record in which an instance stores what its tasks have done to other systems: each request
 * with its idempotency key, its outcome and its undo.
 *
 * <p>All values are immutable. The record of an outer instance contains those of its nested
 * instances that have ended. The package {@code decide.effects} decides what goes into it.
 */
@NullMarked
package io.distric.workflow.state.effects;

import org.jspecify.annotations.NullMarked;
