/** The meanings that releases have given to the same declarations. Uses no other package. */
@NullMarked
package io.distric.dsl.meaning;

import org.jspecify.annotations.NullMarked;
