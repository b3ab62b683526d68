/**
 * The router of the HTTP API, and the code that all routes share: the OpenAPI document, roles,
 * parameters, bodies, pages and the audit log.
 */
@NullMarked
package io.distric.verticle.route;

import org.jspecify.annotations.NullMarked;
