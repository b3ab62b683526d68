/**
 * Functions for editors of rule files: declarations and references. Works on the words of a
 * document instead of a syntax tree, because a document is rarely valid while its author is typing.
 * The package does no I/O.
 */
@NullMarked
package io.distric.dsl.editor;

import org.jspecify.annotations.NullMarked;
