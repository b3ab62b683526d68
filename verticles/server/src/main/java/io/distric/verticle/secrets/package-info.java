/** Reports whether the nodes have the secrets of endpoints and tasks. */
@NullMarked
package io.distric.verticle.secrets;

import org.jspecify.annotations.NullMarked;
