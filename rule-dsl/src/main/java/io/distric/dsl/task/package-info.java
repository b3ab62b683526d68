/**
 * Describes the task types that come with DistriC. The reference page, the completion of editors
 * and the checks of workflows use these descriptions. The package runs no task.
 */
@NullMarked
package io.distric.dsl.task;

import org.jspecify.annotations.NullMarked;
