/** Inserts values into the URLs, topics, headers and HTML of built-in tasks. Pure functions. */
@NullMarked
package io.distric.workflow.plan.text;

import org.jspecify.annotations.NullMarked;
