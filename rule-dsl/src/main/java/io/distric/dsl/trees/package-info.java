/**
 * Gradient-boosted trees from the files of XGBoost and LightGBM. {@link
 * io.distric.dsl.trees.TreeModel} is the entry point. The package knows nothing of the language.
 */
@NullMarked
package io.distric.dsl.trees;

import org.jspecify.annotations.NullMarked;
