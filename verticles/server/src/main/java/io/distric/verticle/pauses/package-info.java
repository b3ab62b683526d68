/** Pauses and resumes work, and runs schedules on request. */
@NullMarked
package io.distric.verticle.pauses;

import org.jspecify.annotations.NullMarked;
