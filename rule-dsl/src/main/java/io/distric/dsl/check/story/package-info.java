/** Checks the tests of a model: their messages, mocks and expectations. */
@NullMarked
package io.distric.dsl.check.story;

import org.jspecify.annotations.NullMarked;
