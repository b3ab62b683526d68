/** The verbs of {@code distric instance} and {@code distric task}, and the wait for results. */
@NullMarked
package io.distric.verticle.cli.work;

import org.jspecify.annotations.NullMarked;
