/** The version of a node, and the interfaces by which the command line starts one. */
@NullMarked
package io.distric.verticle.node;

import org.jspecify.annotations.NullMarked;
