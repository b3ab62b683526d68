/**
 * Messages between the verticles of a node, and their addresses on the event bus. These messages
 * are not stored.
 */
@NullMarked
package io.distric.protocol;

import org.jspecify.annotations.NullMarked;
