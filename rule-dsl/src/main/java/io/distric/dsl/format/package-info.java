/** Writes numbers, times and padded texts for people and for other systems. Pure functions. */
@NullMarked
package io.distric.dsl.format;

import org.jspecify.annotations.NullMarked;
