/** Replays the logs that the nodes of releases have written, see {@code qa/released/logs}. */
@NullMarked
package io.distric.workflow.released;

import org.jspecify.annotations.NullMarked;
