/**
 * The entries of the log of a partition: commands, their parts and their binary format. This format
 * is stored, so each release has to read the entries of earlier ones.
 */
@NullMarked
package io.distric.command;

import org.jspecify.annotations.NullMarked;
