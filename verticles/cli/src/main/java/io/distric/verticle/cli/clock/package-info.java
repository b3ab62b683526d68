/** The command that confirms the clock of a cluster. */
@NullMarked
package io.distric.verticle.cli.clock;

import org.jspecify.annotations.NullMarked;
