/**
 * The data that clients get, and its JSON: receipts, problems, events, instances and the state of
 * the cluster. Released fields keep their names and meanings. Events and finished instances are
 * also stored.
 */
@NullMarked
package io.distric.api;

import org.jspecify.annotations.NullMarked;
