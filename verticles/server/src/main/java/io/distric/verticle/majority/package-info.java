/**
 * Computes which coordinators each namespace can lose, from their reports. Pure functions: the
 * package keeps no state, and sends nothing.
 */
@NullMarked
package io.distric.verticle.majority;

import org.jspecify.annotations.NullMarked;
