/**
 * The state of time windows, and the data that rules read besides the message. {@link
 * io.distric.dsl.window.WindowState} is the entry point.
 *
 * <p>The state is deterministic and knows only numbers and hashes. It uses no clock and no time
 * zone, so replicas that apply the same accesses have the same state.
 */
@NullMarked
package io.distric.dsl.window;

import org.jspecify.annotations.NullMarked;
