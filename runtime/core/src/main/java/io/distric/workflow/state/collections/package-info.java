/**
 * Sorted sets, maps and lists for millions of elements, and for copies that share their memory.
 *
 * <p>They know nothing of workflows. Their order never depends on hashes, so it is equal on all
 * replicas.
 */
@NullMarked
package io.distric.workflow.state.collections;

import org.jspecify.annotations.NullMarked;
