/**
 * Turns the rules that match a message into the starts of workflows, counts the matches, and
 * remembers messages that no rule matches.
 */
@NullMarked
package io.distric.catalog.runs;

import org.jspecify.annotations.NullMarked;
