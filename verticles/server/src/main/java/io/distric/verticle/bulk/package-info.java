/**
 * Actions on all instances that match a filter. The routes also list, show and stop erasures, which
 * they know only as {@link io.distric.verticle.bulk.OtherActions}.
 */
@NullMarked
package io.distric.verticle.bulk;

import org.jspecify.annotations.NullMarked;
