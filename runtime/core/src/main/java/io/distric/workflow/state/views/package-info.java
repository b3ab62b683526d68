/**
 * Describes instances for users: their records in queries and the history, the events for which
 * they wait, and the causes of dead letters.
 *
 * <p>Everything here is computed from the state of an instance, and changes nothing.
 */
@NullMarked
package io.distric.workflow.state.views;

import org.jspecify.annotations.NullMarked;
