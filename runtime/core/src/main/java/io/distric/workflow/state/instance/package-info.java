/**
 * One open instance: its constant header, its changing state, and its {@code Phase}. An instance on
 * disk leaves only a {@code StoredInstance} in the heap.
 *
 * <p>A change replaces the whole {@code InstanceState}. Only the positions of an instance in
 * indexes and files change in place, and no decision depends on them.
 */
@NullMarked
package io.distric.workflow.state.instance;

import org.jspecify.annotations.NullMarked;
