/** The way from a node to the partitions, for commands and for reads that a leader confirms. */
@NullMarked
package io.distric.verticle.gateway;

import org.jspecify.annotations.NullMarked;
