/** Collects the errors and warnings of the checks, each with the file of its declaration. */
@NullMarked
package io.distric.dsl.check.report;

import org.jspecify.annotations.NullMarked;
