/** Commands that run the payments example: {@code distric demo} and the training. */
@NullMarked
package io.distric.verticle.cli.demo;

import org.jspecify.annotations.NullMarked;
