/** Splits conditions into their operands, and finds those that contradict or imply each other. */
@NullMarked
package io.distric.dsl.check.condition;

import org.jspecify.annotations.NullMarked;
