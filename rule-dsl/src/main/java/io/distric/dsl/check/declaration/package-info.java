/** Checks constants, lists, schemas, endpoints and connections. */
@NullMarked
package io.distric.dsl.check.declaration;

import org.jspecify.annotations.NullMarked;
