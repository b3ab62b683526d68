/**
 * Finds the data of an erasure outside of the partitions: kept messages, keys of windows, live rows
 * and the details of audit records. It also decides which messages are about a subject. The classes
 * only search and return commands, so they run on any thread that may block.
 */
@NullMarked
package io.distric.erasure.copies;

import org.jspecify.annotations.NullMarked;
