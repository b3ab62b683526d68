/**
 * Finds what a change of the catalog does to work that is already running: to open instances and
 * dead letters, schedules, windows and live tables. Pure comparisons of two models.
 */
@NullMarked
package io.distric.catalog.change.running;

import org.jspecify.annotations.NullMarked;
