/** Reads, changes and tries out the catalog, and watches its folder. */
@NullMarked
package io.distric.verticle.catalog;

import org.jspecify.annotations.NullMarked;
