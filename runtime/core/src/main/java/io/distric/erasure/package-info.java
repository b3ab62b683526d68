/**
 * Finds the data that an {@link io.distric.command.Erasure} selects, and sends the commands that
 * erase it. The search reads copies of the state, the journals and the history outside of the apply
 * thread. It works with the hash of the selector alone.
 */
@NullMarked
package io.distric.erasure;

import org.jspecify.annotations.NullMarked;
