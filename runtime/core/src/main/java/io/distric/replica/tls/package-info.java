/** TLS on the Raft port, where it needs internal classes of gRPC. */
@NullMarked
package io.distric.replica.tls;

import org.jspecify.annotations.NullMarked;
