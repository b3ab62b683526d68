/** The threads and the host name of a worker. Internal: programs must not use it. */
@NullMarked
package io.distric.worker.system;

import org.jspecify.annotations.NullMarked;
