/**
 * Decides which instances and tasks a pause holds back, and lets them go on after it.
 *
 * <p>A paused task does not start, and a paused instance begins no step. Running attempts go on.
 * Deadlines and the time-outs of signals grow by the time of the pause.
 */
@NullMarked
package io.distric.workflow.decide.pauses;

import org.jspecify.annotations.NullMarked;
