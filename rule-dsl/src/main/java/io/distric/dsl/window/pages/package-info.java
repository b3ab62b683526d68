/** Keeps the records of a window in few objects. Does not know their format. */
@NullMarked
package io.distric.dsl.window.pages;

import org.jspecify.annotations.NullMarked;
