/** Writes backups, ends the hold of a restored cluster, and finds the copies that it has left. */
@NullMarked
package io.distric.verticle.backup;

import org.jspecify.annotations.NullMarked;
