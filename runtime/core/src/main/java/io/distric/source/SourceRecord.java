package io.distric.source;

import io.distric.api.Problem;
import io.distric.command.MessageContext;
import io.distric.command.SourceOffset;
import org.jspecify.annotations.Nullable;

/**
 * A record that was read from a message broker.
 *
 * @param place the part of the source that contains the record, and its number there
 * @param id id of the message if it contains none. The cluster forgets it after some time, like the
 *     ids of other clients. Null: the cluster always recognizes the record by its place
 * @param key key of the record, or null. Messages with the same key keep their order
 * @param contentType format of the content; null: JSON
 * @param context source, time and headers that rules can read
 * @param content the message; must not be changed
 * @param fault why the reader knows that the record is not a valid message, or null
 */
public record SourceRecord(
    SourceOffset place,
    @Nullable String id,
    @Nullable String key,
    @Nullable String contentType,
    @Nullable MessageContext context,
    byte[] content,
    @Nullable Problem fault) {

  /** Creates a record without a known fault. */
  public SourceRecord(
      SourceOffset place,
      @Nullable String id,
      @Nullable String key,
      @Nullable String contentType,
      @Nullable MessageContext context,
      byte[] content) {
    this(place, id, key, contentType, context, content, null);
  }
}
