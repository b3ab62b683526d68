/**
 * Runs the background work of a node. {@link io.distric.job.Jobs} repeats regular work, and {@link
 * io.distric.job.QueueThreads} creates the threads for work that waits in a queue.
 */
@NullMarked
package io.distric.job;

import org.jspecify.annotations.NullMarked;
