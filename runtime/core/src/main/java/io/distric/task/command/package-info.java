/**
 * Runs the executable files of {@code execute.commandsDir} as tasks, and ends their processes with
 * the attempt or with the worker.
 */
@NullMarked
package io.distric.task.command;

import org.jspecify.annotations.NullMarked;
