/** Makes a subcommand of each verb of a command, and checks that the options fit the verb. */
@NullMarked
package io.distric.verticle.cli.verbs;

import org.jspecify.annotations.NullMarked;
