/** Compares what a catalog does before and after its upgrade to engine level 13. Pure functions. */
@NullMarked
package io.distric.dsl.upgrade;

import org.jspecify.annotations.NullMarked;
