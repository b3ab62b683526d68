/**
 * Runs the tasks of workflows in a Java application. Begin with {@link io.distric.worker.Worker}.
 *
 * <p>The library needs Java 17. It logs with {@link java.lang.System.Logger}.
 */
@NullMarked
package io.distric.worker;

import org.jspecify.annotations.NullMarked;
