/** Writes backups, and ends the hold of a restored cluster. */
@NullMarked
package io.distric.verticle.backup;

import org.jspecify.annotations.NullMarked;
