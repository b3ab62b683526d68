/**
 * Finds what rules expect of the fields of a message: which ones are numbers, which ones only rules
 * may set, and where null counts as missing. Pure functions of rules whose macros are expanded.
 */
@NullMarked
package io.distric.dsl.input;

import org.jspecify.annotations.NullMarked;
