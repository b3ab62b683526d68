/**
 * Reads and writes the numbers, texts and JSON of which all formats consist, and limits messages.
 */
@NullMarked
package io.distric.codec;

import org.jspecify.annotations.NullMarked;
