/** Access keys and the audit log. */
@NullMarked
package io.distric.verticle.access;

import org.jspecify.annotations.NullMarked;
