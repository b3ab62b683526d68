/** What a worker needs from the operating system. Internal: programs must not use it. */
@NullMarked
package io.distric.worker.system;

import org.jspecify.annotations.NullMarked;
