/**
 * The operations of FEEL that the rule language lacks. The translation of a DMN file calls them
 * through {@link io.distric.dsl.feel.FeelCall}; authors cannot. All classes are stateless.
 */
@NullMarked
package io.distric.dsl.feel;

import org.jspecify.annotations.NullMarked;
