/** Tells the cluster of a coordinator from its predecessors, its successor and other clusters. */
@NullMarked
package io.distric.verticle.lineage;

import org.jspecify.annotations.NullMarked;
