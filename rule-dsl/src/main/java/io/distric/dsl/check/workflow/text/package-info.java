/** Checks the values in the URLs, bodies, topics and SQL statements of built-in tasks. */
@NullMarked
package io.distric.dsl.check.workflow.text;

import org.jspecify.annotations.NullMarked;
