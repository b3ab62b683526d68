/**
 * The means by which each part of the state copies, writes and restores itself.
 *
 * <p>A snapshot has one section for each {@code StatePart}, in a fixed order. A copy is cheap and
 * does not change, so another thread can write it while the engine goes on.
 */
@NullMarked
package io.distric.workflow.state.snapshot;

import org.jspecify.annotations.NullMarked;
