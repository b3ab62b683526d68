/**
 * Decides what the end of an instance undoes, what stays, and what is left wrong. Pure functions:
 * they read a plan and a record of effects, and return an {@link
 * io.distric.workflow.state.ending.EndVerdict}.
 */
@NullMarked
package io.distric.workflow.state.ending;

import org.jspecify.annotations.NullMarked;
