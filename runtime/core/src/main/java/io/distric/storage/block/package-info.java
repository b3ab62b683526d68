/**
 * The formats of the journal of decisions: compressed blocks, their index, and the filter for
 * erased and expired decisions. A decision is a kept message of the log {@code facts}.
 */
@NullMarked
package io.distric.storage.block;

import org.jspecify.annotations.NullMarked;
