/** The names that a condition of {@code always} reads, for the checker and the test runner. */
@NullMarked
package io.distric.dsl.story;

import org.jspecify.annotations.NullMarked;
