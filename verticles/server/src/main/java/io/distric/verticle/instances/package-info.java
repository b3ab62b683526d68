/** Finds, shows, signals, repairs and moves workflow instances and dead letters. */
@NullMarked
package io.distric.verticle.instances;

import org.jspecify.annotations.NullMarked;
