/** Time windows and live tables, and their log {@code facts}. */
@NullMarked
package io.distric.verticle.facts;

import org.jspecify.annotations.NullMarked;
