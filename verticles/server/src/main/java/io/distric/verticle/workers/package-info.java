/** The connected workers, their task types, and the limits of tasks. */
@NullMarked
package io.distric.verticle.workers;

import org.jspecify.annotations.NullMarked;
