/**
 * Decides what happens to a signal or a cancellation: which instances it reaches, which wait takes
 * it, and whether it is kept for later or refused. A new rule about signals belongs here.
 *
 * <p>An instance uses each signal at most once. A signal that no wait takes at once is kept, or its
 * sender or an event says that it was not. The package {@code guards} checks the roles of the
 * sender.
 */
@NullMarked
package io.distric.workflow.decide.signals;

import org.jspecify.annotations.NullMarked;
