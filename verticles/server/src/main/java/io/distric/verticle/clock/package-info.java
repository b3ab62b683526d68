/** Lets tests skip time on a node that was started for them. */
@NullMarked
package io.distric.verticle.clock;

import org.jspecify.annotations.NullMarked;
