/**
 * The values that an operator gives to a move, and the texts that say what a move, a retry or a
 * restart loses, repeats and keeps. The package keeps no state, and sends no commands.
 */
@NullMarked
package io.distric.verticle.repair;

import org.jspecify.annotations.NullMarked;
