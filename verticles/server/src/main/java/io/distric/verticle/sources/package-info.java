/** Starts and lists the sources, which read messages from brokers. */
@NullMarked
package io.distric.verticle.sources;

import org.jspecify.annotations.NullMarked;
