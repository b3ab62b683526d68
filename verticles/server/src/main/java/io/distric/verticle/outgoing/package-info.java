/** The connections through which built-in tasks call other systems, on the event loops. */
@NullMarked
package io.distric.verticle.outgoing;

import org.jspecify.annotations.NullMarked;
