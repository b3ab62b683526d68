package io.distric.protocol;

import io.distric.api.Cursor;
import io.distric.api.Event;
import java.util.List;

/**
 * The events of one log entry.
 *
 * @param events the events; the position in this list is the ordinal in a {@link Cursor}
 */
public record EventBatch(int partition, long index, List<Event> events) {}
