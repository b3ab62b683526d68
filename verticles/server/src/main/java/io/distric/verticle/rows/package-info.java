/**
 * Checks the keys and rows that users and tasks send for live tables. A node and {@code distric
 * test} share this code. The package keeps no state.
 */
@NullMarked
package io.distric.verticle.rows;

import org.jspecify.annotations.NullMarked;
