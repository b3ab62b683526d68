package io.distric.protocol;

import java.time.Duration;

/**
 * The stream of a worker to this coordinator has ended, although the worker had not begun to stop.
 *
 * @param session session of the worker
 * @param bytes number of bytes that had arrived from the worker
 * @param age how long the stream was open
 */
public record BrokenStream(String session, long bytes, Duration age) {}
