/**
 * Checks workflows: their steps, their inputs, and the signals that they get. The packages below it
 * have the other checks of workflows.
 */
@NullMarked
package io.distric.dsl.check.workflow;

import org.jspecify.annotations.NullMarked;
