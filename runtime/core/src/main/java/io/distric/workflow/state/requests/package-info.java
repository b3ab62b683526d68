/**
 * The dead letters that are not instances: confirmed signals, cancellations, starts and input that
 * nothing has used. They wait for an operator, who delivers them again or discards them.
 */
@NullMarked
package io.distric.workflow.state.requests;

import org.jspecify.annotations.NullMarked;
