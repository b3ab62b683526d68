/**
 * Keeps the record of what the tasks of an instance have done to other systems, and chooses their
 * idempotency keys. Adapts the record when a nested instance ends, and for retries and moves.
 *
 * <p>An effect keeps its key until it is undone or superseded, and other parameters are another
 * effect. An attempt without an answer counts as a possible effect. This package starts no step:
 * {@code flow} reads the record, and runs the undo tasks.
 *
 * <p>An effect <i>stands</i> until it is undone. It is <i>superseded</i> if its task has to make it
 * anew, because it built on an effect that was undone. Each entry of a record has a
 * <i>position</i>, which orders the entries by time. Effects are <i>counted</i> if the record keeps
 * only their number.
 */
@NullMarked
package io.distric.workflow.decide.effects;

import org.jspecify.annotations.NullMarked;
