/** Shows and changes the members of the cluster, and publishes its changes as events. */
@NullMarked
package io.distric.verticle.members;

import org.jspecify.annotations.NullMarked;
