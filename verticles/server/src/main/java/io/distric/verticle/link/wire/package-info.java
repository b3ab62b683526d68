/** Converts the messages between nodes to and from Protocol Buffers. */
@NullMarked
package io.distric.verticle.link.wire;

import org.jspecify.annotations.NullMarked;
