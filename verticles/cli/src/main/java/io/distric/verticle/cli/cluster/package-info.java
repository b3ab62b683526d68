/** The verbs of {@code distric cluster} that show, change, upgrade and recover a cluster. */
@NullMarked
package io.distric.verticle.cli.cluster;

import org.jspecify.annotations.NullMarked;
