package io.distric.verticle.gateway;

/**
 * The result of a command.
 *
 * @param <T> type of the changed object
 * @param value the object after the change
 * @param position a read that names this position sees the change, at any coordinator
 */
public record Changed<T>(T value, String position) {}
