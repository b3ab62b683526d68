/** Computes the engine time of a partition from the clocks of this machine. */
@NullMarked
package io.distric.verticle.coordinate.time;

import org.jspecify.annotations.NullMarked;
