/** Checks rules and their order, and the chains, schedules and windows that work like rules. */
@NullMarked
package io.distric.dsl.check.rule;

import org.jspecify.annotations.NullMarked;
