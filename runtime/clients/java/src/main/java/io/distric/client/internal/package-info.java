/**
 * Reads answers, and lets simultaneous calls share requests. Not for applications: any release can
 * change it.
 */
@NullMarked
package io.distric.client.internal;

import org.jspecify.annotations.NullMarked;
