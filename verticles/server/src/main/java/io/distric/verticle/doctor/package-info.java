/** Collects the findings of {@code doctor}, and the open points of the checklist. */
@NullMarked
package io.distric.verticle.doctor;

import org.jspecify.annotations.NullMarked;
