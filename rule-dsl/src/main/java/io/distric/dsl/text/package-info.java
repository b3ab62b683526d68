/**
 * Separates what an author has written in a text from the values in it, and finds the place of each
 * value. The package is internal. Plans of workflows decide by it, so a change of its results needs
 * a new engine level.
 */
@NullMarked
package io.distric.dsl.text;

import org.jspecify.annotations.NullMarked;
