/** Checks the host names of coordinators: which lead to the wrong one, and which may join. */
@NullMarked
package io.distric.verticle.link.names;

import org.jspecify.annotations.NullMarked;
