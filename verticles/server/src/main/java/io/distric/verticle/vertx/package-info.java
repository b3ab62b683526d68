/**
 * The event loops, event buses and connections of Vert.x. No other package of the server uses the
 * internal classes of Vert.x.
 */
@NullMarked
package io.distric.verticle.vertx;

import org.jspecify.annotations.NullMarked;
