/**
 * Runs the tasks of workflows in a verticle. Begin with {@link io.distric.vertx.TaskVerticle}.
 *
 * <p>The library needs Java 17 and Vert.x 5.
 */
@NullMarked
package io.distric.vertx;

import org.jspecify.annotations.NullMarked;
