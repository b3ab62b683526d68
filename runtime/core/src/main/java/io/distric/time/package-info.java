/** The clock that rules and workflows see. It depends on no other package. */
@NullMarked
package io.distric.time;

import org.jspecify.annotations.NullMarked;
