/** The HTTP server: its ports, keys, origins, limits for clients and responses. */
@NullMarked
package io.distric.verticle.http;

import org.jspecify.annotations.NullMarked;
