/**
 * The tasks that wait for a worker or run on one, with the limits of types, connections and keys.
 *
 * <p>The queue hands out a task only within these limits, for which attempts count until they have
 * really ended. It shares the slots of a type among the clients whose tasks wait.
 */
@NullMarked
package io.distric.workflow.state.queue;

import org.jspecify.annotations.NullMarked;
