package io.distric.protocol;

import io.distric.api.Event;
import java.util.List;

/**
 * The results that a leader sends to the coordinator whose clients wait for them.
 *
 * @param index the committed log entry in which the instances have ended
 */
public record EndedInstances(int partition, long index, List<Event.InstanceChanged> events) {}
