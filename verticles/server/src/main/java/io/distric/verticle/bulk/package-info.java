/** Actions on all instances that match a filter. */
@NullMarked
package io.distric.verticle.bulk;

import org.jspecify.annotations.NullMarked;
