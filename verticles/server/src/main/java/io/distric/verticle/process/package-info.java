/** The Java process of a node: its log and metrics, and the checks that end it. */
@NullMarked
package io.distric.verticle.process;

import org.jspecify.annotations.NullMarked;
