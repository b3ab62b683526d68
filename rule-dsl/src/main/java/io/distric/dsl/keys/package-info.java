/**
 * Finds the places where a business key is taken for one instance, although it can have several.
 * Pure functions of a model; the checker reports their results.
 */
@NullMarked
package io.distric.dsl.keys;

import org.jspecify.annotations.NullMarked;
