/** Lists, delivers and discards the dead letters that are not instances. */
@NullMarked
package io.distric.verticle.requests;

import org.jspecify.annotations.NullMarked;
