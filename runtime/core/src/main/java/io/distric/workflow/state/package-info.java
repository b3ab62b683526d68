/**
 * The replicated state of a partition as a whole, and the parts of it that need several packages
 * below.
 *
 * <p>{@code EngineState} consists of {@code StatePart}s. Each part applies its changes, and copies,
 * writes and restores its section of a snapshot. The package {@code decide} chooses the changes,
 * and applying one never fails. Code outside the engine reads the state through {@code
 * PartitionEngine}.
 *
 * <p>A package uses only those of lower layers. From the highest to the lowest, the layers are:
 * {@code queue} and {@code messages}; {@code snapshot}; {@code tables}; {@code views} and {@code
 * codec}; {@code instance}; {@code effects}; {@code steps}; {@code collections}.
 */
@NullMarked
package io.distric.workflow.state;

import org.jspecify.annotations.NullMarked;
