/** Creates, places, opens and deletes the namespaces other than {@code default}. */
@NullMarked
package io.distric.verticle.namespace;

import org.jspecify.annotations.NullMarked;
