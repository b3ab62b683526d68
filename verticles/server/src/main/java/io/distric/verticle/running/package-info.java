/** A namespace that runs on this node, with the logs on which all subjects work. */
@NullMarked
package io.distric.verticle.running;

import org.jspecify.annotations.NullMarked;
