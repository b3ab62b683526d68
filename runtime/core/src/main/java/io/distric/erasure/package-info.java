/**
 * Finds the data that an {@link io.distric.command.Erasure} selects, and sends the commands that
 * erase it. The search reads copies of the state, the journals and the history outside of the apply
 * thread. It works with hashes alone: that of the selector, and in a restore the {@link
 * io.distric.erasure.FoundIds}.
 */
@NullMarked
package io.distric.erasure;

import org.jspecify.annotations.NullMarked;
