/**
 * The replicated log {@code facts}: its commands and its state, which holds time windows, the ids
 * of counted messages, and the messages that are kept for explanations. The state never evaluates
 * rules, and reads no catalog and no clock: each command carries its own data.
 */
@NullMarked
package io.distric.facts;

import org.jspecify.annotations.NullMarked;
