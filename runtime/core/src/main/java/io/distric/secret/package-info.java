/** Reads secrets, and removes their values from the output of tasks. */
@NullMarked
package io.distric.secret;

import org.jspecify.annotations.NullMarked;
