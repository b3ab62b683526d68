/** Describes a workflow as a flow chart, which the console and the editor lay out and draw. */
@NullMarked
package io.distric.dsl.chart;

import org.jspecify.annotations.NullMarked;
