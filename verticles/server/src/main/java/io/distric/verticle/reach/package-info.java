/**
 * Finds out which coordinators reach each other, on the gRPC port and on the Raft port, and in
 * which zones they are.
 *
 * <p>A link is <em>silent</em> as soon as an answer is overdue. It is <em>broken</em> if this lasts
 * for seconds although its target runs. Only broken links are shown, and move leaders. Silent ones
 * already keep a coordinator from being drained, and from getting a leadership.
 */
@NullMarked
package io.distric.verticle.reach;

import org.jspecify.annotations.NullMarked;
