/** Creates, lists and sends webhooks. */
@NullMarked
package io.distric.verticle.webhooks;

import org.jspecify.annotations.NullMarked;
