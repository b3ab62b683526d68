/** What the server and the command line both know of a node: its version, and how to start it. */
@NullMarked
package io.distric.verticle.node;

import org.jspecify.annotations.NullMarked;
