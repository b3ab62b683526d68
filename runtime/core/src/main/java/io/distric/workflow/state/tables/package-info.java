/**
 * Holds the instances of a partition, in the heap or on disk, and finds them by id, business key,
 * label, status and timer.
 *
 * <p>The indexes are computed from the instances, and are built again from a snapshot. No decision
 * depends on whether an instance is on disk.
 */
@NullMarked
package io.distric.workflow.state.tables;

import org.jspecify.annotations.NullMarked;
