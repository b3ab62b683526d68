/**
 * The causes by which code decides, and the reader of texts that lack them. The package uses no
 * other one.
 */
@NullMarked
package io.distric.cause;

import org.jspecify.annotations.NullMarked;
