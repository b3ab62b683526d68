/** Describes and selects the ends of instances. */
@NullMarked
package io.distric.api.ends;

import org.jspecify.annotations.NullMarked;
