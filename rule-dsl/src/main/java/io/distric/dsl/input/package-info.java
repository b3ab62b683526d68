/**
 * Finds what rules expect of the fields of a message: which ones are numbers, which ones only rules
 * may set, and where null counts as missing. Also marks the numbers whose last digits must not
 * count. Pure functions of declarations.
 */
@NullMarked
package io.distric.dsl.input;

import org.jspecify.annotations.NullMarked;
