package io.distric.api;

/**
 * An event about the node or the cluster. It is not stored, so a stream that was interrupted cannot
 * continue after it.
 *
 * @param type type of the event, such as {@code catalog.changed} or {@code node.joined}
 * @param time time of the event in milliseconds since the epoch
 * @param data data of the event, a JSON object
 */
public record LiveEvent(String type, long time, byte[] data) {}
