/** Describes and selects the ends of instances. It uses no other package. */
@NullMarked
package io.distric.api.ends;

import org.jspecify.annotations.NullMarked;
