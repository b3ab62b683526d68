/**
 * Encrypted backups in a folder or in an object store. A backup is a manifest, which lists the
 * objects with the pieces of its files. See {@code docs/internals/backups.md}.
 */
@NullMarked
package io.distric.backup.store;

import org.jspecify.annotations.NullMarked;
