/**
 * Computes which values the expressions of rules and workflows can have, and warns of operations
 * that never work with them.
 */
@NullMarked
package io.distric.dsl.check.shape;

import org.jspecify.annotations.NullMarked;
