/** Checks lookup tables, decision tables and trained models. */
@NullMarked
package io.distric.dsl.check.table;

import org.jspecify.annotations.NullMarked;
