/**
 * The hints of diagnostics that editors can apply. The package is internal, and uses no other one.
 */
@NullMarked
package io.distric.dsl.hint;

import org.jspecify.annotations.NullMarked;
