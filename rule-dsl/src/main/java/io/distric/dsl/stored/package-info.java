/** Gives a stored declaration the meaning of the release that has run it. Pure functions. */
@NullMarked
package io.distric.dsl.stored;

import org.jspecify.annotations.NullMarked;
