/**
 * What the engine answers: the results of a log entry, of each command in it, and of a dry run.
 *
 * <p>These are immutable values without logic. Code outside the engine reads them.
 */
@NullMarked
package io.distric.workflow.outcome;

import org.jspecify.annotations.NullMarked;
