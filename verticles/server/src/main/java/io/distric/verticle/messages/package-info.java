/** Lists, explains and replays stored messages and decisions. */
@NullMarked
package io.distric.verticle.messages;

import org.jspecify.annotations.NullMarked;
