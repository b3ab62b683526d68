/** Health checks and metrics. */
@NullMarked
package io.distric.verticle.monitoring;

import org.jspecify.annotations.NullMarked;
