/**
 * Brings each request of a client to its namespace: on this node, or on another coordinator. The
 * ports belong to the node, and each namespace has an entrance behind each of them.
 */
@NullMarked
package io.distric.verticle.entrance;

import org.jspecify.annotations.NullMarked;
