/**
 * What an instance stores about its steps: their stages, attempts, nested instances, signals and
 * approvals.
 *
 * <p>All values are immutable, because views and snapshots share them with the engine.
 */
@NullMarked
package io.distric.workflow.state.steps;

import org.jspecify.annotations.NullMarked;
