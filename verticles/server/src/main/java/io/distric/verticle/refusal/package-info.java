/** How a node refuses a request or a message, in all protocols. */
@NullMarked
package io.distric.verticle.refusal;

import org.jspecify.annotations.NullMarked;
