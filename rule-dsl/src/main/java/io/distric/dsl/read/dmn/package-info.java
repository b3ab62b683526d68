/**
 * Translates DMN files to decision tables and expressions. {@link io.distric.dsl.read.dmn.DmnFile}
 * is the entry point.
 */
@NullMarked
package io.distric.dsl.read.dmn;

import org.jspecify.annotations.NullMarked;
