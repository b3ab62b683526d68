/** Searches and rewrites the syntax trees of whole declarations. Uses only the tree and values. */
@NullMarked
package io.distric.dsl.tree;

import org.jspecify.annotations.NullMarked;
