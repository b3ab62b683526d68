/** Starts nodes and workers, and connects the subjects, the verticles and the ports. */
@NullMarked
package io.distric.verticle.launch;

import org.jspecify.annotations.NullMarked;
