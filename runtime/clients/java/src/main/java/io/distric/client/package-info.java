/**
 * Client for the HTTP API of DistriC. Begin with {@link io.distric.client.Client}.
 *
 * <p>The library needs Java 17 and no other library. Calls block their thread, and all types are
 * thread-safe unless they say otherwise.
 */
@NullMarked
package io.distric.client;

import org.jspecify.annotations.NullMarked;
