/**
 * The interfaces for task plugins, placement strategies and secret stores, without dependencies.
 */
package io.distric.task.api;
