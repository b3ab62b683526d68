/** Checks the names and types in one expression, and the macros that it calls. */
@NullMarked
package io.distric.dsl.check.expression;

import org.jspecify.annotations.NullMarked;
