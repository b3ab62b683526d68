/**
 * Verifies the requests that other systems send to endpoints, and converts them to messages. The
 * package has no sockets and reads no secrets: headers, body, time and secrets are arguments.
 */
@NullMarked
package io.distric.endpoint;

import org.jspecify.annotations.NullMarked;
