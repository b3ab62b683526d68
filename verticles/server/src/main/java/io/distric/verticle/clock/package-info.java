/** Lets operators confirm the wall clock after a long stop, and lets test nodes skip time. */
@NullMarked
package io.distric.verticle.clock;

import org.jspecify.annotations.NullMarked;
