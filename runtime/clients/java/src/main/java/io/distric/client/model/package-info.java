/**
 * The answers of a node. Each record is a typed {@link io.distric.client.model.View} of a JSON
 * object of the HTTP API.
 */
@NullMarked
package io.distric.client.model;

import org.jspecify.annotations.NullMarked;
