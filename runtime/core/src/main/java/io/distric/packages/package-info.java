/**
 * Loads the optional packages, such as the clients of databases and brokers, and reports those that
 * cannot load their classes.
 */
@NullMarked
package io.distric.packages;

import org.jspecify.annotations.NullMarked;
