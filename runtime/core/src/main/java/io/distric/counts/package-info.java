/**
 * Counts matches of rules, ends of instances and causes of failures over time. Each coordinator has
 * the counts of the whole namespace in files, outside of the replicated logs.
 */
@NullMarked
package io.distric.counts;

import org.jspecify.annotations.NullMarked;
