/** Checks the options and parameters of one task, such as its retries, credentials and body. */
@NullMarked
package io.distric.dsl.check.workflow.task;

import org.jspecify.annotations.NullMarked;
