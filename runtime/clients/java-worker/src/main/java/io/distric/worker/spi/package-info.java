/** Connects a worker to a framework, as {@code distric-vertx} does. Applications do not need it. */
@NullMarked
package io.distric.worker.spi;

import org.jspecify.annotations.NullMarked;
