/** Lets a leader look up the keys of {@code once} in the other partitions of its namespace. */
@NullMarked
package io.distric.verticle.coordinate.once;

import org.jspecify.annotations.NullMarked;
