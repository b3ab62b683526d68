/**
 * Writes instances as bytes and reads them, for snapshots and for the disk.
 *
 * <p>These bytes are a stored format. Each release reads what earlier ones have written, and writes
 * what the engine level of the partition allows.
 */
@NullMarked
package io.distric.workflow.state.codec;

import org.jspecify.annotations.NullMarked;
