/**
 * Reads JSON without building a tree. One pass validates a text and notes the positions of its
 * values. Objects and lists are views of that index, and are written by copying their bytes.
 *
 * <p>Applications must not use this package.
 */
@NullMarked
package io.distric.dsl.json;

import org.jspecify.annotations.NullMarked;
