/** The verbs of {@code distric instance} and {@code distric task}. */
@NullMarked
package io.distric.verticle.cli.work;

import org.jspecify.annotations.NullMarked;
